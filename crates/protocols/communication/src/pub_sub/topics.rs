//! Topic names and topic filters (MQTT 3.1.1, §4.7).

/// The topics of the load and of the shortcuts. Subscribers begin with the first.
pub const USUAL_TOPICS: [&str; 2] = ["news", "sport"];

/// Returns true for a topic under which a message can be published.
pub fn is_topic(topic: &str) -> bool {
    !topic.is_empty() && !topic.contains(['+', '#'])
}

/// Returns true if each wildcard is a whole level, and `#` is the last one.
pub fn is_filter(filter: &str) -> bool {
    let last = filter.matches('/').count();
    let is_valid = |(place, level): (usize, &str)| {
        level == "+" || (level == "#" && place == last) || !level.contains(['+', '#'])
    };
    !filter.is_empty() && filter.split('/').enumerate().all(is_valid)
}

/// Returns true if a valid filter matches a topic: `+` stands for one level, `#` for all the rest.
pub fn matches(filter: &str, topic: &str) -> bool {
    if topic.starts_with('$') && filter.starts_with(['+', '#']) {
        return false;
    }
    let mut levels = topic.split('/');
    for wanted in filter.split('/') {
        if wanted == "#" {
            return true;
        }
        if !levels.next().is_some_and(|level| wanted == "+" || wanted == level) {
            return false;
        }
    }
    levels.next().is_none()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The examples of MQTT 3.1.1, §4.7.1 and §4.7.2.
    #[test]
    fn filters_match_as_in_the_standard() {
        for (filter, topic, expected) in [
            ("sport/tennis/player1/#", "sport/tennis/player1", true),
            ("sport/tennis/player1/#", "sport/tennis/player1/score/wimbledon", true),
            ("sport/#", "sport", true),
            ("sport/tennis/+", "sport/tennis/player2", true),
            ("sport/tennis/+", "sport/tennis/player1/ranking", false),
            ("sport/+", "sport", false),
            ("sport/+", "sport/", true),
            ("+/+", "/finance", true),
            ("/+", "/finance", true),
            ("+", "/finance", false),
            ("#", "$SYS/monitor/Clients", false),
            ("+/monitor/Clients", "$SYS/monitor/Clients", false),
            ("$SYS/monitor/+", "$SYS/monitor/Clients", true),
        ] {
            assert_eq!(matches(filter, topic), expected, "{filter} and {topic}");
        }
        assert!(
            ["#", "sport/tennis/#", "+/tennis/#", "sport/+/player1"].into_iter().all(is_filter)
        );
        assert!(!["sport/tennis#", "sport/tennis/#/ranking", "sport+"].into_iter().any(is_filter));
    }
}
