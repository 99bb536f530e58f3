//! The address of the site, with which a shared link begins.

use std::net::IpAddr;

use interleave_lesson::editions;

/// Says where an address leads if only its author can open it: `a file` or `this computer`.
pub fn private_place(address: &str) -> Option<&'static str> {
    let Some(host) = host_of(address) else { return Some("a file") };
    let is_own = |ip: IpAddr| ip.to_canonical().is_loopback() || ip.is_unspecified();
    let is_local = host.rsplit('.').next() == Some("localhost") || host.parse().is_ok_and(is_own);
    is_local.then_some("this computer")
}

/// Reads an address as people type or paste it: perhaps without `https://`, or as a whole link to some
/// page of the site. The fragment of a link can follow the result.
pub fn read(typed: &str) -> Result<String, String> {
    const EXPECTED: &str = "expected the address of the site, such as https://example.org/lab/";

    let typed = typed.trim().split(['?', '#']).next().unwrap_or_default();
    let mut address =
        if typed.contains("://") { typed.to_string() } else { format!("https://{typed}") };
    let host = host_of(&address).ok_or(EXPECTED)?;
    let is_named = typed.contains("://") || host.contains('.') || host == "localhost";
    if address.contains(' ') {
        return Err("an address has no spaces; write %20 for one".to_string());
    }
    if !is_named || address.contains(|it: char| it.is_whitespace() || "\"<>\\".contains(it)) {
        return Err(EXPECTED.to_string());
    }
    if !address.ends_with('/') && !address.ends_with(".html") {
        address.push('/');
    }
    if let Some((site, page)) = address.rsplit_once("/lessons/")
        && editions::ALL.iter().any(|kept| page.split('/').next() == Some(kept.id))
    {
        return Ok(format!("{site}/"));
    }
    Ok(address)
}

/// Returns the host of an address on the web, in lower case.
fn host_of(address: &str) -> Option<String> {
    let address = address.to_lowercase();
    let rest = address.strip_prefix("https://").or_else(|| address.strip_prefix("http://"))?;
    let authority = rest.split(['/', '?', '#']).next()?.rsplit('@').next()?;
    let (host, port) = match authority.strip_prefix('[') {
        Some(rest) => rest.split_once(']')?,
        None => authority.split_at(authority.find(':').unwrap_or(authority.len())),
    };
    let has_port = port.strip_prefix(':').is_some_and(|port| port.parse::<u16>().is_ok());
    let host = host.trim_end_matches('.');
    (!host.is_empty() && (port.is_empty() || has_port)).then(|| host.to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn files_and_this_computer_are_private() {
        for host in
            ["localhost", "LOCALHOST:80", "lab.localhost", "127.0.1.1:8080", "[::1]:1", "0.0.0.0"]
        {
            assert_eq!(
                private_place(&format!("http://{host}/lab/")),
                Some("this computer"),
                "{host}"
            );
        }
        for host in ["example.org", "localhost.example.org", "127.example.org", "192.0.2.1"] {
            assert_eq!(private_place(&format!("https://{host}/localhost")), None, "{host}");
        }
        assert_eq!(private_place("file:///C:/interleave.html"), Some("a file"));
    }

    #[test]
    fn an_address_is_read_as_people_paste_it() {
        for end in ["", "/", "/ ", "/?embed=1#/g/a", "/lessons/who-is-in-charge/?step=2"] {
            assert_eq!(
                read(&format!("example.org/lab{end}")).as_deref(),
                Ok("https://example.org/lab/")
            );
        }
        for whole in ["http://wiki:8080/interleave.html", "https://example.org/lessons/lab/"] {
            assert_eq!(read(whole).as_deref(), Ok(whole));
        }
        for wrong in
            ["", "lab", "/lab/", "https://", "ftp://a.org", "javascript:a.b()", "a.org/b c"]
        {
            assert!(read(wrong).is_err(), "{wrong}");
        }
    }
}
