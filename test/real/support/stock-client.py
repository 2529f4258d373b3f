"""Run many commands of the stock `openstack` client in one process, as its interactive mode does.

Reads one JSON list of arguments per line and answers each with {"code", "stdout", "stderr"}.
"""

import contextlib
import io
import json
import logging
import os
import sys

from openstackclient.shell import OpenStackShell


class BatchShell(OpenStackShell):
    def interact(self) -> None:
        requests = sys.stdin
        # `image create` takes any standard input but a terminal for image data.
        sys.stdin = Terminal()
        for line in requests:
            print(json.dumps(self.answer(json.loads(line))), flush=True)

    def prepare_to_run_command(self, cmd: object) -> None:
        super().prepare_to_run_command(cmd)
        # A cloud deployed by 79f3b233 sometimes drops a request on a reused connection.
        if os.environ.get("HASTACK_DEPLOYED_BY"):
            self.client_manager.session.additional_headers["Connection"] = "close"

    def answer(self, argv: list[str]) -> dict[str, object]:
        self.stdout, errors = io.StringIO(), io.StringIO()
        handler = logging.StreamHandler(errors)
        handler.setLevel(logging.WARNING)
        logging.getLogger().handlers = [handler]
        with contextlib.redirect_stdout(self.stdout), contextlib.redirect_stderr(errors):
            try:
                code = self.run_subcommand(argv)
            except (Exception, SystemExit) as error:
                print(repr(error), file=errors)
                code = 1
        return {"code": code, "stdout": self.stdout.getvalue(), "stderr": errors.getvalue()}


class Terminal(io.StringIO):
    def isatty(self) -> bool:
        return True


if __name__ == "__main__":
    sys.exit(BatchShell().run(sys.argv[1:]))
