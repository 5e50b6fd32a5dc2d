// An ethers signer for AWS KMS, unchanged, against the agent: node kms-signer.mjs ENDPOINT ACCESS-KEY SECRET KEY-ID
import assert from "node:assert/strict";
import { AwsKmsSigner } from "@nexusmutual/ethers-v6-aws-kms-signer";
import { ethers } from "ethers";
import { mined, withNode } from "./anvil.mjs";

const [endpoint, accessKeyId, secretAccessKey, kmsKeyId] = process.argv.slice(2);

// The signer has no option for the endpoint. Nothing else of the user's AWS settings may count.
for (const name of Object.keys(process.env).filter((name) => name.startsWith("AWS_"))) delete process.env[name];
Object.assign(process.env, {
  AWS_ENDPOINT_URL_KMS: endpoint,
  AWS_EC2_METADATA_DISABLED: "true",
  AWS_CONFIG_FILE: "/dev/null",
  AWS_SHARED_CREDENTIALS_FILE: "/dev/null",
});

await withNode(31337, async (provider) => {
  const signer = new AwsKmsSigner({ region: "us-east-1", accessKeyId, secretAccessKey, kmsKeyId }, provider);
  signer.client.middlewareStack.add((next) => (call) => {
    assert.equal(`${call.request.hostname}:${call.request.port}`, new URL(endpoint).host);
    return next(call);
  }, { step: "build" });

  const [payer, payee] = [await signer.getAddress(), ethers.Wallet.createRandom().address];
  await provider.send("anvil_setBalance", [payer, ethers.toQuantity(ethers.parseEther("2"))]);
  const receipt = await mined(provider, (await signer.sendTransaction({ to: payee, value: ethers.parseEther("1") })).hash);
  assert.deepEqual([receipt.status, receipt.from, await provider.getBalance(payee)], [1, payer, ethers.parseEther("1")]);
  console.log("paid");

  assert.equal(ethers.verifyMessage("hello", await signer.signMessage("hello")), payer);
  console.log("message signed");

  signer.client.config.systemClockOffset = -3_600_000;
  await signer.signMessage("late");
  assert.ok(signer.client.config.systemClockOffset > -300_000);
  console.log("clock corrected");
});
