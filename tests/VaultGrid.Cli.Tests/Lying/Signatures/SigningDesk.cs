using System.Text.Json;
using System.Text.Json.Nodes;
using NBitcoin;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Tests.Subjects;
using VaultGrid.Client.Json;
using VaultGrid.Crypto;
using VaultGrid.LocalGrid;
using VaultGrid.Model;

namespace VaultGrid.Cli.Tests.Lying.Signatures;

public enum Signed
{
    Transaction,
    TypedData,
    PersonalMessage,
    Digest,
    Taproot,
    Psbt,
    BitcoinMessage,
    Batch,
    Ed25519,
}

/// <summary>A request that the real grid has signed.</summary>
/// <param name="File">Its file. Two approvals are beside it, in <c>FILE.1</c> and <c>FILE.2</c>.</param>
/// <param name="Key">The key's name.</param>
/// <param name="Request">The request.</param>
/// <param name="Text">The true status as JSON.</param>
internal sealed record SignedRequest(string File, string Key, SignRequest Request, string Text)
{
    /// <summary>A new copy each time.</summary>
    public JsonObject Status => JsonNode.Parse(Text)!.AsObject();

    public Hash256 Hash => RequestDocument.Of(Request).Hash;

    public string Approved => $"{File} --approval {File}.1 --approval {File}.2";
}

/// <summary>Has every kind of document signed, by keys that are created when first needed.</summary>
internal sealed class SigningDesk(GridUser user, LocalVaultGrid grid)
{
    public const string Payee = "0x70997970c51812dc3a010c7d01b50e0d17dc79c8";

    /// <summary>The options with which an administrator decides on a filed request.</summary>
    public const string Admin =
        "--admin-cert \"$C/admin-1.pem\" --admin-key \"$C/admin-1.key\" --admin-passphrase-file \"$C/passphrase\" --yes --submit";

    private const string Holders = "--custody shared --holders 1/1,1/2,1/3 --faulty 1";
    private const string Algorithms =
        "--algorithm ethereum-transaction --algorithm ethereum-typed-data --algorithm ethereum-message --algorithm ecdsa-secp256k1"
        + " --algorithm bitcoin-transaction --algorithm bitcoin-message";
    private const string OpenPaths = "--allow-path 'm/44/60/*/*/*' --allow-path 'm/84/0/*/*/*'";
    private const string HardenedPaths =
        "--allow-path \"m/44'/60'/*'/*/*\" --allow-path \"m/84'/0'/*'/*/*\" --allow-path \"m/86'/0'/*'/*/*\"";

    private int _files;

    /// <summary>A key of this custody for this document. The stranger's key can sign the same, at the same paths.</summary>
    public async Task<string> KeyAsync(KeyCustody custody, Signed what, bool isStranger = false)
    {
        var owner = isStranger ? "stranger" : "own";
        var (name, options) = (isStranger ? KeyCustody.Copied : custody) switch
        {
            _ when what == Signed.Ed25519 => ($"{owner}-ed25519", $"{Holders} --scheme ed25519 --permit \"$C/client.pem\""),
            KeyCustody.Copied => ($"{owner}-copied", $"--cluster 1 {Algorithms} --algorithm taproot {OpenPaths} {HardenedPaths}"),
            KeyCustody.Shared => ("own-shared", $"{Holders} {Algorithms} {OpenPaths}"),
            _ => (
                "own-dealt",
                "--custody dealt --clusters 1,2 --threshold 2 --wrap-key wrap-1.json --wrap-key wrap-2.json --admins \"$C/admins.json\""
                    + $" --authorities \"$C/authorities.pem\" {Algorithms} {OpenPaths}"
            ),
        };
        if ((await user.TryAsync($"vaultgrid key show 1/{name}")).ExitCode == 0)
            return name;
        if (options.Contains("--wrap-key", StringComparison.Ordinal))
            await user.RunAsync($"for i in 1 2; do vaultgrid threshold wrap-key $i/1 --key {name} --out wrap-$i.json || exit 1; done");
        await user.EnactAsync($"vaultgrid key create {name} {options} {GridUser.Admins}");
        return name;
    }

    /// <summary>The path of one of a key's accounts.</summary>
    public static string AccountOf(KeyCustody custody, Signed what, int account)
    {
        var (purpose, coin) = what switch
        {
            Signed.Psbt or Signed.BitcoinMessage => (84, 0),
            Signed.Taproot => (86, 0),
            _ => (44, 60),
        };
        return custody == KeyCustody.Copied ? $"m/{purpose}'/{coin}'/{account}'" : $"m/{purpose}/{coin}/{account}";
    }

    /// <summary>Has a document signed past the lying relay. Documents with the same number are the same.</summary>
    public async Task<SignedRequest> SignAsync(string key, Signed what, string account, int number) =>
        await ExecuteAsync(key, await WriteAsync(key, what, account, number));

    /// <summary>The same for a payment of <c>treasury</c>.</summary>
    public async Task<SignedRequest> PayAsync(string account, string payee, int nonce, int value, int gasPrice)
    {
        var order =
            $"sign-ethereum --cluster 1 --key treasury --path \"{account}/0/0\" --transaction {PaymentOf(payee, nonce, value, gasPrice)}";
        return await ExecuteAsync("treasury", await WriteAsync(order, batch: null));
    }

    /// <summary>A key's payment, and the same payment by a stranger's key.</summary>
    public async Task<(SignedRequest Asked, SignedRequest Strangers)> WithStrangersAsync(string key, string account) =>
        (
            await SignAsync(key, Signed.Transaction, account, 1),
            await SignAsync(await KeyAsync(KeyCustody.Copied, Signed.Transaction, isStranger: true), Signed.Transaction, account, 1)
        );

    /// <summary>Writes a request and its two approvals, and returns the request's file.</summary>
    public async Task<string> WriteAsync(string key, Signed what, string account, int number) =>
        await WriteAsync(await OrderAsync(key, what, account, number), what == Signed.Batch ? number : null);

    public async Task<string> XpubAsync(string key, string account) =>
        (string)(await user.JsonAsync($"vaultgrid key xpub 1/{key} --path \"{account}\""))["xpub"]!;

    private static Hash256 DigestOf(int number) => Hash256.Sha256([(byte)number]);

    // No command writes a batch of digests.
    private static void MakeBatch(string path, int number)
    {
        var items = new BatchDocument([new(DigestOf(number).ToArray()), new(DigestOf(number + 100).ToArray())]);
        var single = (SignRequest)RequestFile.Read(path).Request.Request;
        var batch = RequestDocument.Of(single with { Subject = items.SubjectFor(SigningAlgorithm.EcdsaSecp256k1) });
        File.WriteAllBytes(path, batch.Utf8.Span);
        File.WriteAllBytes(RequestFile.DocumentPath(path), items.ToBytes());
    }

    private async Task<string> WriteAsync(string order, int? batch)
    {
        var file = $"signed-{++_files}.json";
        await user.RunAsync($"vaultgrid request new {order} --purpose test --out {file}");
        if (batch is { } number)
            MakeBatch(user.PathOf(file), number);
        foreach (var (index, approval) in grid.Requests.Approve(RequestFile.Read(user.PathOf(file)).Request, 2).Index())
            await File.WriteAllTextAsync(user.PathOf($"{file}.{index + 1}"), ApprovalFile.ToJson(approval).ToJsonString());
        return file;
    }

    private async Task<SignedRequest> ExecuteAsync(string key, string file)
    {
        var (request, document) = RequestFile.Read(user.PathOf(file));
        var status = await grid.Requests.DoAsync(request, document, 2, TestContext.Current.CancellationToken);
        return new(file, key, (SignRequest)request.Request, JsonSerializer.Serialize(status, VaultGridJson.Answers.RequestStatus));
    }

    private async Task<string> OrderAsync(string key, Signed what, string account, int number)
    {
        var at = $"--cluster 1 --key {key} --path \"{account}{(what == Signed.Psbt ? "" : "/0/0")}\"";
        return what switch
        {
            Signed.Transaction => $"sign-ethereum {at} --transaction {PaymentOf(Payee, 0, number, 1000)}",
            Signed.TypedData => $"sign-typed-data {at} --data "
                + Place(
                    $$"""
                    { "types": { "EIP712Domain": [{ "name": "chainId", "type": "uint256" }], "Order": [{ "name": "n", "type": "uint8" }] },
                      "primaryType": "Order", "domain": { "chainId": 1 }, "message": { "n": {{number}} } }
                    """
                ),
            Signed.PersonalMessage => $"sign-personal {at} --message text-{number}",
            Signed.Digest or Signed.Batch => $"sign-digest {at} --digest {DigestOf(number)}",
            Signed.Taproot => $"sign-taproot {at} --digest {DigestOf(number)} --tweak key",
            Signed.Psbt => $"sign-psbt {at} --psbt {Place(PsbtOf(await XpubAsync(key, account), account, number))}",
            Signed.BitcoinMessage => $"sign-bitcoin-message {at} --message text-{number}",
            Signed.Ed25519 => $"sign-message {key} --message text-{number}",
            _ => throw new ArgumentOutOfRangeException(nameof(what)),
        };
    }

    private string PaymentOf(string payee, int nonce, int value, int gasPrice) =>
        Place(
            $$"""
            { "chainId": "1", "nonce": "{{nonce}}", "to": "{{payee}}", "value": "{{value}}",
              "maxFeePerGas": "{{gasPrice}}", "maxPriorityFeePerGas": "1000", "gas": "21000" }
            """
        );

    private static string PsbtOf(string xpub, string account, int number)
    {
        var wallet = new WatchingWallet($"wpkh([00000000/{account[2..].Replace('\'', 'h')}]{xpub}/0/*)");
        return wallet.Spend([Coin(0), Coin(1)], wallet.ScriptAt(0, 9)).ToBase64();

        (uint, uint, Transaction) Coin(uint index)
        {
            var paid = Network.RegTest.CreateTransaction();
            paid.Inputs.Add(new OutPoint(uint256.One, index));
            paid.Outputs.Add(Money.Coins(number), wallet.ScriptAt(0, index));
            return (0, index, paid);
        }
    }

    private string Place(string text)
    {
        File.WriteAllText(user.PathOf("input"), text);
        return "input";
    }
}
