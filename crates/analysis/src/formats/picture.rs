//! Pictures that contain a link to the run that they show.

/// The tags around the link in an SVG file.
const TAGS: [&str; 2] = ["<metadata id=\"interleave\">", "</metadata>"];
/// The keyword of the PNG text chunk with the link.
const KEYWORD: &[u8] = b"interleave\0";
/// The start of the GIF comment with the link: its label, and a first block with our name.
const COMMENT: &[u8] = b"\x21\xfe\x0binterleave ";
/// The header of every PNG file: eight bytes, and the chunk with its size.
const PNG_HEAD: usize = 8 + 25;

/// Adds a link to an SVG file, after its title. With a web address, the picture can be clicked.
pub fn into_svg(file: &str, link: &str) -> String {
    let [open, close] = TAGS;
    let link = link.replace('&', "&amp;").replace('<', "&lt;").replace('"', "%22");
    let file = match link.starts_with("http") {
        true => file
            .replacen("</title>\n", &format!("</title>\n<a href=\"{link}\">\n"), 1)
            .replace("</svg>", "</a>\n</svg>"),
        false => file.to_string(),
    };
    file.replacen("</title>\n", &format!("</title>\n{open}{link}{close}\n"), 1)
}

/// Adds a link to a PNG file, as its first text chunk.
pub fn into_png(file: &[u8], link: &str) -> Vec<u8> {
    let (head, rest) = file.split_at(PNG_HEAD.min(file.len()));
    let chunk = [b"tEXt", KEYWORD, link.as_bytes()].concat();
    let length = (chunk.len() as u32 - 4).to_be_bytes();
    let sum = interleave_model::checksum::crc32(&[&chunk]).to_be_bytes();
    [head, &length, &chunk, &sum, rest].concat()
}

/// Adds a link to a GIF file, as a comment before its last byte.
pub fn into_gif(file: &[u8], link: &str) -> Vec<u8> {
    let (frames, trailer) = file.split_at(file.len().saturating_sub(1));
    let blocks =
        link.as_bytes().chunks(255).flat_map(|block| [&[block.len() as u8], block].concat());
    [frames, COMMENT, &blocks.collect::<Vec<u8>>(), &[0], trailer].concat()
}

/// Returns the fragment of the link in a picture. There is none if the run was too long for a link.
pub fn link_in(file: &[u8]) -> Option<String> {
    let link = match file.first_chunk()? {
        b"\x89PNG" => link_in_png(file),
        b"GIF8" => link_in_gif(file),
        _ => link_in_svg(file),
    }?;
    Some(link[link.find('#')?..].to_string())
}

fn link_in_gif(file: &[u8]) -> Option<String> {
    let start = file.windows(COMMENT.len()).rposition(|bytes| bytes == COMMENT)?;
    let (mut rest, mut link) = (&file[start + COMMENT.len()..], Vec::new());
    while let [length @ 1..=255, blocks @ ..] = rest {
        let (block, after) = blocks.split_at_checked(usize::from(*length))?;
        link.extend(block);
        rest = after;
    }
    String::from_utf8(link).ok()
}

fn link_in_svg(file: &[u8]) -> Option<String> {
    let text = std::str::from_utf8(file).ok()?;
    let rest = text.split_once(TAGS[0])?.1;
    Some(rest.split_once(TAGS[1])?.0.replace("&lt;", "<").replace("&amp;", "&"))
}

fn link_in_png(file: &[u8]) -> Option<String> {
    let mut rest = file.get(8..)?;
    loop {
        let (length, chunk) = rest.split_first_chunk::<4>()?;
        let length = u32::from_be_bytes(*length) as usize;
        let content = chunk.get(4..)?.get(..length)?;
        if let (true, Some(link)) = (chunk.starts_with(b"tEXt"), content.strip_prefix(KEYWORD)) {
            return String::from_utf8(link.to_vec()).ok();
        }
        rest = chunk.get(4 + length + 4..)?;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_picture_gives_back_its_link() {
        let link = "#/s/1.abc&t=1.2s";
        let svg = "<svg>\n<title>a run</title>\n<path/></svg>\n";
        assert_eq!(link_in(into_svg(svg, link).as_bytes()).as_deref(), Some(link));
        let end = [&[0, 0, 0, 0][..], b"IEND", &[0xae, 0x42, 0x60, 0x82]].concat();
        let head = [&b"\x89PNG\r\n\x1a\n"[..], &[0, 0, 0, 13], b"IHDR", &[0; 17]].concat();
        let png = into_png(&[head.clone(), end.clone()].concat(), link);
        assert_eq!(link_in(&png).as_deref(), Some(link));
        assert!(png.starts_with(&head) && png.ends_with(&end));
        assert_eq!(link_in(into_svg(svg, "").as_bytes()), None);
    }

    #[test]
    fn a_gif_holds_a_link_of_several_blocks_and_still_plays() {
        let link = format!("#/s/1.{}", "a".repeat(600));
        let mut encoder = gif::Encoder::new(Vec::new(), 1, 1, &[]).unwrap();
        encoder.write_frame(&gif::Frame::from_rgb(1, 1, &[0, 0, 0])).unwrap();
        let file = into_gif(&encoder.into_inner().unwrap(), &format!("https://a.example/{link}"));
        assert_eq!(link_in(&file), Some(link));
        let frames: Result<Vec<_>, _> = gif::Decoder::new(&*file).unwrap().into_iter().collect();
        assert_eq!(frames.unwrap().len(), 1);
    }

    #[test]
    fn other_files_have_none() {
        for file in [&b""[..], b"\x89PNG", b"\x89PNG\r\n\x1a\n\xff\xff\xff\xfftEXt", b"<svg></svg>"]
        {
            assert_eq!(link_in(file), None);
        }
    }
}
