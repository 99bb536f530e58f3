//! A lesson or a course as one HTML file, and as a SCORM 1.2 package around that file.
//!
//! The file is the laboratory as one file, `interleave.html`, with the lesson's Markdown in it. The
//! program reads that like the Markdown of a link, so no text of the lesson becomes HTML here.

use std::io::Write;

use maud::{PreEscaped, html};
use miniz_oxide::deflate::{CompressionLevel, compress_to_vec};
use rawzip::time::UtcDateTime;
use rawzip::{CompressionMethod, DataDescriptorOutput, ZipArchiveWriter};
use serde::{Deserialize, Serialize};

use super::course::Course;
use super::{Lesson, suspend};

/// The id of the element that holds the [`Source`] as JSON. `static/boot.js` knows it too.
pub const SOURCE_ID: &str = "lesson-source";

/// The lesson goes after this, and so before the scripts that look for it.
const CHARSET: &str = r#"<meta charset="utf-8" />"#;

const PAGE: &str = "index.html";
const SCRIPT: &str = "scorm.js";

/// The lesson or the course in a file.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Source {
    /// Its text.
    pub markdown: String,
    /// Its id, if it is an unchanged lesson of the site.
    pub id: Option<String>,
}

/// Returns the HTML file of a lesson, given the text of `interleave.html`.
pub fn page(laboratory: &str, lesson: &Lesson, source: &Source) -> Result<String, String> {
    page_with(laboratory, &lesson.title, source, None)
}

/// Returns the zip file of a SCORM package, given the text of `interleave.html`.
pub fn scorm(laboratory: &str, lesson: &Lesson, source: &Source) -> Result<Vec<u8>, String> {
    package(laboratory, &lesson.id, &lesson.title, source)
}

/// Like [`page`], for a course.
pub fn course_page(laboratory: &str, course: &Course, source: &Source) -> Result<String, String> {
    page_with(laboratory, &course.title, source, None)
}

/// Like [`scorm`], for a course. The platform sees one activity with one score.
pub fn course_scorm(laboratory: &str, course: &Course, source: &Source) -> Result<Vec<u8>, String> {
    suspend::check(course.lessons.iter().map(|full| &full.lesson))?;
    package(laboratory, &course.id, &course.title, source)
}

fn package(laboratory: &str, id: &str, title: &str, source: &Source) -> Result<Vec<u8>, String> {
    let files = [
        ("imsmanifest.xml", &*manifest(id, title)),
        (PAGE, &*page_with(laboratory, title, source, Some(SCRIPT))?),
        (SCRIPT, include_str!("scorm.js")),
    ];
    zip(&files).map_err(|error| error.to_string())
}

fn page_with(
    laboratory: &str,
    title: &str,
    source: &Source,
    script: Option<&str>,
) -> Result<String, String> {
    let parts = laboratory.split_once(CHARSET).filter(|(_, rest)| rest.contains("importmap"));
    let (start, rest) = parts.ok_or("interleave.html is not the laboratory as one file")?;
    // Escaped, so that no text can end the script element.
    let json = serde_json::to_string(source).unwrap_or_default().replace('<', "\\u003c");
    let head = html! {
        title { (title) }
        script #(SOURCE_ID) type="application/json" { (PreEscaped(json)) }
        @if let Some(script) = script {
            script src=(script) {}
        }
    };
    Ok([start, CHARSET, &head.0, rest].concat())
}

/// Returns the manifest of a package with one item.
fn manifest(id: &str, title: &str) -> String {
    /// The schema's limit, in characters.
    const TITLE_MAX: usize = 200;

    let title: String = title.chars().take(TITLE_MAX).collect();
    let (title, id) = (html! { (title) }.0, html! { (id) }.0);
    format!(
        r#"<?xml version="1.0" encoding="UTF-8"?>
<manifest identifier="interleave.{id}" version="1"
    xmlns="http://www.imsproject.org/xsd/imscp_rootv1p1p2"
    xmlns:adlcp="http://www.adlnet.org/xsd/adlcp_rootv1p2">
  <metadata>
    <schema>ADL SCORM</schema>
    <schemaversion>1.2</schemaversion>
  </metadata>
  <organizations default="course">
    <organization identifier="course">
      <title>{title}</title>
      <item identifier="lesson" identifierref="page" isvisible="true">
        <title>{title}</title>
      </item>
    </organization>
  </organizations>
  <resources>
    <resource identifier="page" type="webcontent" adlcp:scormtype="sco" href="{PAGE}">
      <file href="{PAGE}"/>
      <file href="{SCRIPT}"/>
    </resource>
  </resources>
</manifest>
"#
    )
}

fn zip(files: &[(&str, &str)]) -> Result<Vec<u8>, rawzip::Error> {
    /// The first of January 2000. With a fixed date, the same lesson gives the same package.
    const DATE: i64 = 946_684_800;

    let mut archive = ZipArchiveWriter::new(Vec::new());
    for (name, text) in files {
        let file = archive.new_file(*name).last_modified(UtcDateTime::from_unix(DATE));
        let (mut entry, _) = file.compression_method(CompressionMethod::DEFLATE).start()?;
        let bytes = text.as_bytes();
        entry.write_all(&compress_to_vec(bytes, CompressionLevel::BestSpeed as u8))?;
        entry.finish(DataDescriptorOutput::new(
            interleave_model::checksum::crc32(&[bytes]),
            bytes.len() as u64,
        ))?;
    }
    archive.finish()
}
