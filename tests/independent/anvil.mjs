// An EVM node of one's own, for as long as some work takes.
import { spawn } from "node:child_process";
import { createRequire } from "node:module";
import { createServer } from "node:net";
import { dirname, join } from "node:path";
import { ethers } from "ethers";

const require = createRequire(new URL("../../eng/anvil/", import.meta.url));
const platform = { x64: "amd64", arm64: "arm64" }[process.arch];
const folder = dirname(require.resolve(`@foundry-rs/anvil-${process.platform}-${platform}/package.json`));
const anvil = join(folder, "bin", "anvil");

const freePort = () => new Promise((resolve, reject) => {
  const server = createServer().once("error", reject);
  server.listen(0, "127.0.0.1", () => {
    const { port } = server.address();
    server.close(() => resolve(port));
  });
});

export async function withNode(chainId, work, ...options) {
  const port = await freePort();
  const node = spawn(anvil, ["--host", "127.0.0.1", "--port", String(port), "--chain-id", String(chainId), "--silent", ...options], { stdio: "ignore" });
  const ended = new Promise((_, reject) => node.once("error", reject).once("exit", (code) => reject(new Error(`anvil ended with ${code}`))));
  const provider = new ethers.JsonRpcProvider(`http://127.0.0.1:${port}`, chainId, { staticNetwork: true, pollingInterval: 50, cacheTimeout: -1, batchMaxCount: 1 });
  try {
    await Promise.race([ended, answering(provider)]);
    await Promise.race([ended, work(provider)]);
  } finally {
    provider.destroy();
    ended.catch(() => {});
    node.kill("SIGKILL");
  }
}

// The receipt of a transaction that was sent. (ethers waits for the next block, and would miss one that comes while it begins to.)
export async function mined(provider, hash) {
  for (let attempt = 0; attempt < 600; attempt++) {
    const receipt = await provider.getTransactionReceipt(hash);
    if (receipt) return receipt;
    await new Promise((resolve) => setTimeout(resolve, 50));
  }
  throw new Error(`${hash} is not mined`);
}

async function answering(provider) {
  for (let attempt = 0; attempt < 300; attempt++) {
    try {
      return await provider.send("eth_blockNumber", []);
    } catch {
      await new Promise((resolve) => setTimeout(resolve, 100));
    }
  }
  throw new Error("anvil does not answer");
}
