//! The options that Maelstrom inherits from Jepsen's `cli.clj`, and that mean nothing for local nodes.

use clap::Args;

use crate::cli::remark;

#[derive(Args)]
pub struct IdleOptions {
    #[arg(long, hide = true)]
    username: Option<String>,
    #[arg(long, hide = true)]
    password: Option<String>,
    #[arg(long, hide = true)]
    ssh_private_key: Option<String>,
    #[arg(long, hide = true)]
    strict_host_key_checking: bool,
    #[arg(long, hide = true)]
    no_ssh: bool,
    #[arg(long, hide = true)]
    leave_db_running: bool,
    #[arg(long, hide = true)]
    logging_json: bool,
}

impl IdleOptions {
    pub fn warn(&self) {
        let all = [
            ("username", self.username.is_some()),
            ("password", self.password.is_some()),
            ("ssh-private-key", self.ssh_private_key.is_some()),
            ("strict-host-key-checking", self.strict_host_key_checking),
            ("no-ssh", self.no_ssh),
            ("leave-db-running", self.leave_db_running),
            ("logging-json", self.logging_json),
        ];
        for (option, _) in all.iter().filter(|(_, is_given)| *is_given) {
            remark(&format!("warning: `--{option}` has no effect here"));
        }
    }
}
