// Runs Foundry's programs from their makers' packages, offline and with nothing of the user's environment.
import { execFileSync } from "node:child_process";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";

export function foundry(program, options, { url, token, folder, env }) {
  const platform = `${process.platform}-${{ x64: "amd64", arm64: "arm64" }[process.arch]}`;
  const manifest = createRequire(import.meta.url).resolve(`@foundry-rs/${program}-${platform}/package.json`);
  const node = Object.assign(new URL(url), { username: "desk", password: token }).href;
  execFileSync(join(dirname(manifest), "bin", program), [...options, "--rpc-url", node, "--unlocked"], {
    cwd: folder,
    env: { PATH: process.env.PATH, HOME: folder, FOUNDRY_OFFLINE: "true", ETH_RPC_TIMEOUT: "600", ...env },
    stdio: "inherit",
  });
}
