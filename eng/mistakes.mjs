// Puts the mistakes of tests/VaultGrid.Protocols.Tests/Audit/mistakes.txt into a copy of the library, and prints those that no test notices.
// node eng/mistakes.mjs [WORDS OF THEIR NAMES | --check]. All are compiled at once, each behind a switch.
import { execFileSync, spawnSync } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";

const LIBRARY = "src/core/VaultGrid.Protocols";
const TESTS = "VaultGrid.Protocols.Tests";
const COPY = "artifacts/mutation/protocols";

const SWITCH = `
using VaultGrid.Crypto.Groups;
namespace VaultGrid.Protocols;
internal static class Mistake
{
    private static readonly string? Chosen = Environment.GetEnvironmentVariable("MISTAKE");
    private static readonly System.Collections.Concurrent.ConcurrentDictionary<(Hash256, string), byte[]> Drawn = [];
    public static bool Is(int number) => Chosen == number.ToString();
    public static SecretBytes Few(SecretBytes secret, int count) { secret.Span[count..].Clear(); return secret; }
    public static SecretScalar Few(SecretScalar secret, int count) { using (secret) using (var bytes = secret.ToSecret()) return secret.Group.ReduceSecret(bytes.Span[..count]); }
    public static SecretBytes Once(Hash256 session, string name, Func<SecretBytes> draw) { var own = draw(); Drawn.GetOrAdd((session, name), own.Span.ToArray()).CopyTo(own.Span); return own; }
}`;

function read() {
  let kind;
  return readFileSync(`tests/${TESTS}/Audit/mistakes.txt`, "utf8").trim().split("\n\n").slice(1).flatMap((block) => {
    if (block.startsWith("## ")) return (kind = block.slice(3)), [];
    const [head, right, wrong] = block.split("\n");
    const [name, file] = head.split(" | ");
    return { kind, name, file, right: right.slice(2), wrong: wrong?.slice(2) };
  }).map((mistake, number) => ({ ...mistake, number }));
}

// What has the switch in it already is taken as it stands.
function switched({ number, wrong }, code) {
  if (wrong === undefined) return `{ if (!Mistake.Is(${number})) ${code} }`;
  return wrong.includes("Is(N)") ? wrong.replace("Is(N)", `Is(${number})`) : `(Mistake.Is(${number}) ? ${wrong} : ${code})`;
}

// The longest first, so that a mistake inside another's text goes into that one's right branch, which comes last.
function withMistakes(file, mistakes) {
  let source = readFileSync(`${LIBRARY}/${file}`, "utf8");
  for (const { name, right } of mistakes)
    if (source.split(right).length !== 2) throw new Error(`${name}: ${file} doesn't have "${right}" exactly once`);
  for (const mistake of mistakes.toSorted((one, other) => other.right.length - one.right.length)) {
    const at = source.lastIndexOf(mistake.right);
    source = source.slice(0, at) + switched(mistake, mistake.right) + source.slice(at + mistake.right.length);
  }
  return source;
}

function build(sources) {
  mkdirSync(COPY, { recursive: true });
  execFileSync("sh", ["-c", `git ls-files -co --exclude-standard -z | tar --null -T - -c | tar -x -C ${COPY}`]);
  for (const [file, source] of [...sources, ["Mistake.cs", SWITCH]]) writeFileSync(`${COPY}/${LIBRARY}/${file}`, source);
  const lax = ["-p:RunAnalyzers=false", "-p:TreatWarningsAsErrors=false", "-clp:ErrorsOnly"];
  execFileSync("dotnet", ["build", `${COPY}/tests/${TESTS}`, "-c", "Release", "-v", "q", "--nologo", ...lax], { stdio: "inherit" });
  execFileSync("ln", ["-sfn", `${process.cwd()}/tests/node_modules`, `${COPY}/tests/node_modules`]);
}

// The first test that fails among those of the mistake's part of the library; what is shared is tried with all.
function noticing(mistake) {
  const parts = mistake?.file.match(/^(Dkls|Frost|Dealing|Refresh|Repair|ThresholdEcdsa)\//)?.slice(1) ?? ["Dkls", "Frost", "Dealing", "Refresh", "Repair", "ThresholdEcdsa"];
  for (const classes of ["Transcript", "Wiping", "LieTable", ""]) {
    const filter = parts.flatMap((part) => ["-class", `${TESTS}.${part}.${classes}*`]);
    const program = [`${COPY}/.build/bin/${TESTS}/release/${TESTS}.dll`, "-noColor", "-stopOnFail", ...filter];
    const run = spawnSync("dotnet", program, { encoding: "utf8", env: { ...process.env, MISTAKE: mistake?.number } });
    const failed = run.stdout.match(/Tests\.(\w+\.\w+)\..*\[FAIL\]/)?.[1];
    if (failed || !run.stdout.includes("TEST EXECUTION SUMMARY")) return failed ?? "a crash";
  }
}

const [mistakes, words = ""] = [read(), process.argv[2]];
const files = [...new Set(mistakes.map((mistake) => mistake.file))];
const sources = files.map((file) => [file, withMistakes(file, mistakes.filter((mistake) => mistake.file === file))]);
if (words === "--check") process.exit();

build(sources);
const broken = noticing();
if (broken) throw new Error(`${broken} fails without any mistake`);

const chosen = mistakes.filter((mistake) => `${mistake.kind}: ${mistake.name}`.includes(words));
const survivors = chosen.filter((mistake) => {
  const test = noticing(mistake);
  console.log(`${mistake.kind}: ${mistake.name}: ${test ?? "NOT NOTICED"}`);
  return !test;
});
console.log(`${chosen.length - survivors.length} of ${chosen.length} mistakes were noticed`);
process.exitCode = survivors.length === 0 ? 0 : 1;
