//! `--nemesis timed`.

use super::nodes::{Form, go, rust};
use super::{Desk, passes, says};

#[test]
fn timed_faults_lose_a_number_that_is_sent_only_once() {
    for form in [Form::Module, Form::Process] {
        let Some(program) = rust(form) else { return };
        let (desk, flags) = (Desk::new(), "-w broadcast --settle 1 --nemesis timed broadcast");
        let result = desk.test(program, &format!("{flags} wrong --nemesis-interval 1"));
        assert_eq!(result["broken"], "nothing_lost", "{result:#}");
    }
}

#[test]
fn requests_keep_their_rate_among_timed_faults() {
    let Some(module) = rust(Form::Module) else { return };
    let flags = "-w unique-ids --time-limit 20 --rate 10 --nemesis timed unique-ids";
    let result = Desk::new().test(module, flags);
    passes(&result);
    assert!(result["answered"].as_u64().unwrap() >= 180, "{result:#}");
}

#[test]
fn timed_faults_spare_a_right_module_and_repeat_in_go() {
    let Some(module) = go(Form::Module) else { return };
    let flags =
        "-w broadcast --time-limit 20 --latency 10 --nemesis timed,pause,duplicate broadcast";
    let desk = Desk::new();
    let [first, second] = [(); 2].map(|()| desk.test(module, flags));
    passes(&first);
    assert_eq!(first, second);
    let scenario = desk.read(&first["scenario"]);
    says(&scenario, "delay n");
    assert!(!scenario.contains("crash n"), "crashes were not asked for");
}
