// Serves a Hardhat chain on the loopback until the standard input ends: node serve.mjs PORT [FORK [CHAIN-ID]].
// Hardhat's command line would look for news and updates. Its library doesn't, and nothing here needs a compiler to be downloaded.
process.env.HARDHAT_DISABLE_TELEMETRY = "true";
const { createHardhatRuntimeEnvironment } = await import("hardhat/hre");

const [port, hardfork, id = 31337] = process.argv.slice(2);
const chain = { type: "edr-simulated", chainType: "l1", chainId: Number(id), hardfork, allowBlocksWithSameTimestamp: true };
const hardhat = await createHardhatRuntimeEnvironment({ networks: { chain } }, {}, import.meta.dirname);
const server = await hardhat.network.createServer("chain", "127.0.0.1", Number(port));
console.log(`http://127.0.0.1:${(await server.listen()).port}/`);
process.stdin.on("end", () => process.exit()).resume();
