#!/usr/bin/python3
"""Starts PostgreSQL and MySQL, records random schedules, and compares `interleave sql` with them.

Each schedule is played at least twice, and is dropped if it does not repeat. The exit code is 1 if
fewer agree than `DATABASES` and `UNMARKED` demand. A hundred seeds take about five minutes.
docs/reference/sql-reference.md has the figures of the stored recordings.
"""
# Both servers run in temporary folders. To install them and compare further seeds:
#
#     sudo apt-get install postgresql python3-psycopg2 python3-pymysql
#     micromamba create -y -p /tmp/mysql -c conda-forge mysql-server
#     cargo build
#     PATH="$PATH:/tmp/mysql/bin" tests/sql_servers/compare.py target/debug/interleave \
#         --seed 200001 --count 100
import argparse
import gzip
import itertools
import json
import pathlib
import subprocess
import sys

import servers
from databases import MySql, Postgres
from recorder import outcome, record
from schedules import generate

# The least share of all schedules that must agree, and that of the unmarked ones.
DATABASES = {"postgres": (Postgres, 0.99), "mysql": (MySql, 0.95)}
UNMARKED = 0.99


def recordings(db, first_seed, rare):
    for seed in itertools.count(first_seed):
        schedule, other = record(db, *generate(seed, db.name, rare))
        if not other:
            yield {"id": f"{db.name}-{seed}", **schedule}


def agrees(program, schedule):
    lines = [f"{sql};" for sql in schedule["setup"]] + [f"{it['sql']}; -- {it['session']}" for it in schedule["steps"]]
    command = [program, "sql", "-", "--database", schedule["database"], "--json"]
    ours = subprocess.run(command, input="\n".join(lines), text=True, stdout=subprocess.PIPE, check=True).stdout
    return outcome(json.loads(ours, parse_int=float)) == outcome(json.loads(json.dumps(schedule), parse_int=float))


def compare(name, options):
    connect, share = DATABASES[name]
    with servers.start(name) as socket:
        db = connect(socket)
        schedules = list(itertools.islice(recordings(db, options.seed, options.rare), options.count))
    if options.save:
        with gzip.open(options.save / f"{name}.jsonl.gz", "wt") as file:
            file.writelines(json.dumps(it, separators=(",", ":")) + "\n" for it in schedules)
    misses = [it for it in schedules if not agrees(options.program, it)]
    for it in misses:
        print(f"{it['id']} differs; marks: {it.get('depends_on', 'none')}")
    unmarked, unmarked_misses = (sum("depends_on" not in it for it in some) for some in (schedules, misses))
    good, unmarked_good = len(schedules) - len(misses), unmarked - unmarked_misses
    print(f"{db.version}: {good} of {len(schedules)} agree, and {unmarked_good} of {unmarked} unmarked ones")
    return good >= share * len(schedules) and unmarked_good >= UNMARKED * unmarked


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", help="the path of interleave")
    parser.add_argument("--seed", type=int, default=1, help="the first seed")
    parser.add_argument("--count", type=int, default=100, help="the number of schedules for each database")
    parser.add_argument("--rare", action="store_true", help="add changed keys, composite indexes and REPLACE")
    parser.add_argument("--save", type=pathlib.Path, help="a folder for the recordings")
    options = parser.parse_args()
    sys.exit(not all([compare(name, options) for name in DATABASES]))


if __name__ == "__main__":
    main()
