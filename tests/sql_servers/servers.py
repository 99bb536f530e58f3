"""Starts a scratch server in a temporary folder. It listens only on a socket in that folder."""
import contextlib
import glob
import os
import shutil
import signal
import subprocess
import sys
import tempfile
import time


def find(program, advice):
    found = shutil.which(program) or max(glob.glob(f"/usr/lib/postgresql/*/bin/{program}"), default=None)
    return found or sys.exit(f"{program} was not found: {advice}")


def postgres(folder):
    initdb = find("initdb", "apt-get install postgresql")
    server = os.path.join(os.path.dirname(initdb), "postgres")
    return ([initdb, "-D", "data", "-U", "postgres", "-A", "trust", "-E", "UTF8", "--no-locale", "--no-sync"],
            [server, "-D", "data", "-k", folder, "-h", "", "-F", "-c", "autovacuum=off"], folder, signal.SIGINT)


def mysql(folder):
    server = [find("mysqld", "install conda-forge's mysql-server, and put it on the PATH"), "--no-defaults",
              f"--datadir={folder}/data", "--sync-binlog=0", "--innodb-flush-log-at-trx-commit=0"]
    socket = f"{folder}/socket"
    return ([*server, "--initialize-insecure"],
            [*server, f"--socket={socket}", "--skip-networking", "--mysqlx=off"], socket, signal.SIGTERM)


@contextlib.contextmanager
def start(database):
    """Yields the socket of a new server, and stops the server afterwards."""
    with tempfile.TemporaryDirectory() as folder, open(f"{folder}/log", "w") as log:
        initialize, serve, socket, stop = {"postgres": postgres, "mysql": mysql}[database](folder)
        options = {"cwd": folder, "stdout": log, "stderr": log}
        if os.geteuid() == 0:  # neither server runs as root
            shutil.chown(folder, "nobody")
            options["user"] = "nobody"

        def output():
            with open(log.name) as file:
                return file.read()

        if subprocess.run(initialize, **options).returncode:
            sys.exit(output())
        with subprocess.Popen(serve, **options) as server:
            try:
                while "ready to accept" not in output() and "ready for connections" not in output():
                    if server.poll() is not None:
                        sys.exit(output())
                    time.sleep(0.1)
                yield socket
            finally:
                server.send_signal(stop)
