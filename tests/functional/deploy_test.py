#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""The files of deploy/ are valid and consistent: the program accepts every command line and configuration, the ten
nodes of compose.yaml mine and agree, names, ports and users are the same everywhere, and the service is sandboxed."""
import json
import os
import re
import shutil
import subprocess
import sys
import tomllib
import unittest

import yaml
from support import sandbox
from support.nodes import PATIENCE_SECONDS, Node, wait_until
from support.program import SOURCE, ProgramTest

DEPLOY = SOURCE / "deploy"
PORT = 7333
# systemd-analyze rates a service from 0 (sandboxed) to 10 (no restrictions). This limit is in tenths.
EXPOSURE_MAX = 15


def container_file():
    """The instructions of the last build stage, with their arguments."""
    text = (DEPLOY / "container/Containerfile").read_text().replace("\\\n", " ")
    lines = [line.split(maxsplit=1) for line in text.splitlines() if line and not line.startswith("#")]
    last = max(number for number, line in enumerate(lines) if line[0] == "FROM")
    return dict(lines[last:])


def kubernetes():
    """The kustomization, and all objects by kind and name."""
    folder = DEPLOY / "kubernetes"
    listed = yaml.safe_load((folder / "kustomization.yaml").read_text())
    objects = [item for name in listed["resources"] for item in yaml.safe_load_all((folder / name).read_text())]
    return listed, {(item["kind"], item["metadata"]["name"]): item for item in objects}


class ImageTest(ProgramTest):
    def test_it_builds_the_package_as_a_release_does(self):
        recipe, release = (DEPLOY / "container/Containerfile").read_text(), (SOURCE / "tools/cross/cross.sh").read_text()
        for step in (r"require_packages ([\w ]*\w)", r'build_preset release \S+ "(.+?)"'):
            self.assertEqual(re.search(step, recipe)[1], re.search(step, release)[1])
        self.assertNotIn("slim", re.search(r"FROM (\S+) AS build", recipe)[1], "the licences need the libraries' documents")


class WorkflowTest(ProgramTest):
    ALL = "./check all --job=${{ matrix.job }}"

    def setUp(self):
        super().setUp()
        self.workflow = yaml.load((SOURCE / ".github/workflows/check.yml").read_text(), yaml.BaseLoader)
        self.steps = {step.get("run") or step["uses"].split("@")[0]: step for step in self.workflow["jobs"]["check"]["steps"]}

    def assert_in_order(self, *names):
        self.assertEqual(tuple(name for name in self.steps if name in names), names)

    def test_a_pull_request_is_checked_once_and_with_its_history(self):
        self.assertEqual(self.workflow["on"]["push"]["branches"], ["main"])
        self.assertEqual(self.steps["actions/checkout"]["with"]["fetch-depth"], "0")

    def test_a_job_that_fails_or_runs_out_of_time_keeps_its_logs_and_passes(self):
        job = self.workflow["jobs"]["check"]
        *earlier, logs, cache = job["steps"]
        self.assertEqual((logs["if"], cache["uses"].split("@")[0]), ("${{ !success() }}", "actions/cache/save"))
        self.assertIn("build/logs/", logs["with"]["path"])
        self.assertIn("always()", cache["if"])
        self.assert_in_order("actions/cache/restore", ".ci/run", self.ALL, "actions/cache/save")
        # A job runs either the gate or its part of all.
        long_steps = [step for step in earlier if "name" not in step and step.get("run", ".ci/run") != ".ci/run"]
        minutes = [int(step["timeout-minutes"]) for step in long_steps]
        self.assertEqual(self.steps[".ci/run"]["timeout-minutes"], self.steps[self.ALL]["timeout-minutes"])
        self.assertLess(sum(minutes) + 20, int(job["timeout-minutes"]))
        self.assertLess(int(job["timeout-minutes"]), 360, "GitHub ends a job after six hours")

    def test_everything_is_checked_before_a_release(self):
        steps = tomllib.loads((SOURCE / "tools/checking/steps.toml").read_text())["steps"].values()
        strategy = self.workflow["jobs"]["check"]["strategy"]
        condition, of_tag, otherwise = re.search(r"fromJSON\((.+?)\s+&& '(.+?)'\s+\|\| '(.+?)'", strategy["matrix"]["job"]).groups()
        self.assertCountEqual(json.loads(of_tag), {step["job"] for step in steps if "level" in step})
        self.assertEqual((json.loads(otherwise), strategy["fail-fast"]), (["gate"], "false"))
        self.assert_in_order(self.ALL, "tools/release build/dist")
        release = self.workflow["jobs"]["release"]
        self.assertEqual((release["needs"], release["if"]), (["check", "windows"], condition))


class ComposeTest(ProgramTest):
    def setUp(self):
        super().setUp()
        self.compose = yaml.safe_load((DEPLOY / "container/compose.yaml").read_text())
        self.services = self.compose["services"]

    def peers_of(self, name):
        words = self.services[name]["command"]
        return [words[i + 1] for i, word in enumerate(words) if word == "--connect"]

    def test_they_are_connected_as_the_classroom_is(self):
        rows = [list(map(int, line.replace(":", ",").split(","))) for line in
                (SOURCE / "data/ten_participants.edges").read_text().splitlines() if line[:1].isdigit()]
        edges = {(low, high) for low, *neighbours in rows for high in neighbours if low < high}
        names = list(self.services)
        found = {(names.index(peer.split(":")[0]), names.index(name)) for name in names for peer in self.peers_of(name)}
        self.assertEqual(found, edges)
        for name, service in self.services.items():
            self.assertEqual(service.get("depends_on", []), [peer.split(":")[0] for peer in self.peers_of(name)])

    def test_one_builds_the_image_and_none_pulls_it(self):
        [build] = [service["build"] for service in self.services.values() if "build" in service]
        self.assertTrue((DEPLOY / "container" / build["context"] / build["dockerfile"]).is_file())
        self.assertEqual({(service["image"], service["pull_policy"]) for service in self.services.values()}, {("bezant", "never")})

    def test_each_has_a_disk_of_its_own(self):
        for name, service in self.services.items():
            self.assertIn(f"{name}:{container_file()['VOLUME']}", service["volumes"])
            self.assertIn(name, self.compose["volumes"])

    def test_the_ten_mine_and_agree(self):
        """Runs the command lines of the services, with addresses and folders of this machine."""
        nodes = {}
        for name, service in self.services.items():
            config = service["volumes"][0].split(":")[:2]
            words = [str(DEPLOY / "container" / config[0]) if word == config[1] else word for word in service["command"]]
            words = [nodes[word.split(":")[0]].address if word.endswith(":37333") else word for word in words]
            self.assertEqual(words[0], "node")
            nodes[name] = Node(self.folder / name, *words[1:])
            self.addCleanup(nodes[name].kill)
        wait_until(lambda: min(node.height() for node in nodes.values()) >= 2, "two blocks")
        wait_until(lambda: len({node.tips()[-1] for node in nodes.values()}) == 1, "the same tip")
        miners = [name for name, node in nodes.items() if "mined block" in node.log()]
        self.assertTrue(miners)
        self.assertIn("network classroom", nodes["judy"].log())


class KubernetesTest(ProgramTest):
    def setUp(self):
        super().setUp()
        self.listed, self.objects = kubernetes()
        self.set = self.objects["StatefulSet", "bezant"]["spec"]
        self.pod = self.set["template"]["spec"]
        self.node = self.pod["containers"][0]

    def test_objects_refer_to_existing_ones(self):
        labels = self.set["template"]["metadata"]["labels"]
        self.assertEqual(self.set["selector"]["matchLabels"], labels)
        self.assertEqual(self.objects["PodDisruptionBudget", "bezant"]["spec"]["selector"]["matchLabels"], labels)
        self.assertIn(("Service", self.set["serviceName"]), self.objects)
        for (kind, _), item in self.objects.items():
            if kind == "Service":
                self.assertLessEqual(labels.items(), item["spec"]["selector"].items())
                self.assertEqual([port["targetPort"] for port in item["spec"]["ports"]],
                                 [port["name"] for port in self.node["ports"]])
        claims = {claim["metadata"]["name"] for claim in self.set["volumeClaimTemplates"]}
        volumes = {volume["name"]: volume for volume in self.pod["volumes"]}
        self.assertEqual({mount["name"] for mount in self.node["volumeMounts"]}, claims | set(volumes))
        self.assertEqual(volumes["config"]["configMap"]["name"], self.listed["configMapGenerator"][0]["name"])
        self.assertEqual(self.listed["images"][0]["name"], self.node["image"])

    def test_the_disks_need_no_csi_driver(self):
        for claim in self.set["volumeClaimTemplates"]:
            self.assertEqual(claim["spec"]["accessModes"], ["ReadWriteOnce"])

    def test_users_ports_and_folders_are_those_of_the_image(self):
        image = container_file()
        user = int(image["USER"].split(":")[0])
        context = self.pod["securityContext"]
        self.assertEqual({context[key] for key in ("runAsUser", "runAsGroup", "fsGroup")}, {user})
        self.assertIn(f"--uid {user} ", image["RUN"] + (DEPLOY / "container/Containerfile").read_text())
        mounts = {mount["name"]: mount["mountPath"] for mount in self.node["volumeMounts"]}
        self.assertEqual(mounts["data"], image["VOLUME"])
        self.assertTrue(image["ENV"].startswith(f"BEZANT_DATA={image['VOLUME']}/"))
        self.assertEqual(int(image["EXPOSE"]), PORT)
        self.assertEqual(self.node["ports"][0]["containerPort"], PORT)

    def test_the_program_accepts_the_arguments_and_answers_the_probes(self):
        config = SOURCE / "deploy/kubernetes" / self.listed["configMapGenerator"][0]["files"][0]
        service = re.search(r'connect = \["(\S+):(\d+)"\]', config.read_text())
        self.assertIn(("Service", service.group(1)), self.objects)
        self.assertEqual(int(service.group(2)), PORT)
        words = [word.replace("$(POD_IP)", "192.0.2.1").replace("/etc/bezant/bezant.toml", str(config))
                 for word in self.node["args"]]
        node = Node(self.folder / "node", *words[1:], "--connect", "127.0.0.1:1")
        self.addCleanup(node.kill)
        node.wait_for("network main, 0 blocks")
        probes = [self.node[name]["exec"]["command"] for name in ("startupProbe", "livenessProbe", "readinessProbe")]
        health = re.search(r"HEALTHCHECK .*CMD (\[.*\])", (DEPLOY / "container/Containerfile").read_text()).group(1)
        for program, *arguments in [*probes, yaml.safe_load(health)]:
            self.assertEqual(program, "bezant")
            wait_until((node.folder / "data/rpc.address").exists, "the node answers calls")
            self.run_good(*arguments, env={**os.environ, "BEZANT_DATA": str(node.folder / "data")})


class ServiceTest(ProgramTest):
    def setUp(self):
        super().setUp()
        for unit in (DEPLOY / "systemd").iterdir():
            text = unit.read_text().replace("ExecStart=bezant ", f"ExecStart={os.environ['BEZANT']} ")
            (self.folder / unit.name).write_text(text)
        self.unit = self.folder / "bezant.service"

    def analyze(self, *words):
        if not shutil.which("systemd-analyze"):
            self.skipTest("needs systemd")
        result = subprocess.run(["systemd-analyze", *words, str(self.unit)], capture_output=True, text=True, check=False,
                                env={**os.environ, "SYSTEMD_LOG_TARGET": "console"})
        self.assertEqual(result.returncode, 0, result.stdout + result.stderr)
        return result.stdout + result.stderr

    def test_systemd_accepts_it(self):
        self.assertNotIn(str(self.unit), self.analyze("verify", "--man=no"))

    def test_it_is_sandboxed(self):
        self.analyze("security", "--offline=true", f"--threshold={EXPOSURE_MAX}")

    def test_the_server_of_classes_is_accepted_and_sandboxed(self):
        self.unit = self.folder / "bezant-class.service"
        self.test_systemd_accepts_it()
        self.test_it_is_sandboxed()

    def test_it_is_not_restarted_after_permanent_failures(self):
        text = self.unit.read_text()
        self.assertIn("RestartPreventExitStatus=2 3\n", text)
        self.assertIn("Type=notify\n", text)
        config = (DEPLOY / "debian/bezant.toml").read_text()
        self.assertIn(f"data = \"{re.search('WorkingDirectory=(.*)', text).group(1)}\"", config)


@unittest.skipUnless(sandbox.can_be_made(), "needs network namespaces")
class InvitationTest(ProgramTest):
    """A node on a machine of its own, with only those families of sockets that the service allows."""

    FAMILIES = re.search(r"^RestrictAddressFamilies=(.*)", (DEPLOY / "systemd/bezant.service").read_text(), re.MULTILINE)[1].split()
    WARNING = "no phone can reach"

    def serve(self, *flags, at="0.0.0.0:7434", address="192.0.2.7", families=FAMILIES):
        """Starts and stops the node. Returns the URL in its invitation, and all that it has printed."""
        words = [*sandbox.OWN_NETWORK, sys.executable, sandbox.__file__, address, " ".join(families), os.environ["BEZANT"], "node",
                 "--data", "data", "--no-listen", "--no-rpc", "--until-input-ends", "--index", "--serve-wallets", at, *flags]
        said = subprocess.check_output(words, cwd=self.folder, stdin=subprocess.DEVNULL, stderr=subprocess.STDOUT, text=True,
                                       timeout=PATIENCE_SECONDS)
        return re.search(r"Invitation for wallets: (\S+?)/?#", said)[1], said

    def test_the_service_does_not_invite_phones_to_loopback(self):
        url, said = self.serve()
        self.assertEqual(url, "http://192.0.2.7:7434")
        self.assertNotIn(self.WARNING, said)

    def test_the_fall_back_to_loopback_is_not_silent(self):
        for cause, machine in ("no network", {"address": ""}), ("AF_NETLINK", {"families": set(self.FAMILIES) - {"AF_NETLINK"}}):
            url, said = self.serve(**machine)
            self.assertEqual((url, said.count(self.WARNING)), ("http://127.0.0.1:7434", 1), said)
            self.assertRegex(said, f"{self.WARNING}.*{cause}.*wallets-url")

    def test_a_chosen_address_gets_no_warning(self):
        self.assertNotIn(self.WARNING, self.serve(at="127.0.0.1:7434", address="")[1])
        self.assertNotIn(self.WARNING, self.serve("--wallets-url", "https://pay.example", address="")[1])


@unittest.skipUnless(shutil.which("promtool"), "needs promtool, of Debian's package prometheus")
class AlertsTest(ProgramTest):
    """The alerts that docs/operations.md shows."""

    def firing(self, heights):
        """The alerts about blocks that fire at the end of a series with a height for each minute."""
        text = (SOURCE / "docs/operations.md").read_text()
        (self.folder / "rules.yaml").write_text(re.search(r"```yaml\n(groups:.*?)```", text, re.DOTALL).group(1))
        end = f"{len(heights) - 1}m"
        fires = {}
        for expected in ([], [{"exp_labels": {"instance": "a"}}]):
            test = {"rule_files": ["rules.yaml"], "evaluation_interval": "1m", "tests": [{
                "interval": "1m", "input_series": [
                    {"series": 'bezant_height{instance="a"}', "values": " ".join(map(str, heights))}],
                "alert_rule_test": [{"eval_time": end, "alertname": "NoBlocks", "exp_alerts": expected}]}]}
            (self.folder / "test.yaml").write_text(json.dumps(test))
            done = subprocess.run(["promtool", "test", "rules", "test.yaml"], cwd=self.folder, capture_output=True,
                                  text=True, check=False)
            fires[bool(expected)] = done.returncode == 0
        self.assertNotEqual(fires[False], fires[True], done.stdout + done.stderr)
        return fires[True]

    def test_a_missing_block_is_reported_only_after_three_hours(self):
        self.assertFalse(self.firing([5] * 10), "a new target")
        self.assertFalse(self.firing([5] * 170), "not long enough")
        self.assertTrue(self.firing([4] * 10 + [5] * 200))
        self.assertFalse(self.firing([5] * 200 + [6] * 10))


if __name__ == "__main__":
    unittest.main()
