using System.Text.Json.Nodes;
using VaultGrid.Chain.Evm;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Wallets;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Dpk;

namespace VaultGrid.Cli.Dpk;

/// <summary>
/// A call that the rules keep from the key manager. The wallet orders it where a key is named; otherwise it is written out for
/// <c>request new sign-ethereum</c>.
/// </summary>
internal abstract class OwnerCommand(string name, string description, string example, Argument<string> subject)
    : LeafCommand(name, description, example)
{
    protected const string Files = "--network registry/network.json --cluster 1 --key dpk --out request.json",
        Address = "0x70997970C51812dc3A010C7d01b50e0d17dc79C8";

    private readonly Option<string> _network = DpkInputs.Network();
    private readonly OwnerOptions _owner = new(required: false);
    private readonly Option<string?> _purpose = Inputs.Optional(
        "--purpose TEXT",
        "With --cluster: why; approvers and the wallet's statement show this text"
    );
    private readonly Option<string?> _out = Inputs.Optional(
        "--out FILE",
        "With --cluster, the request to approve; otherwise the transaction, to be approved and signed"
    );

    protected Argument<string> Subject { get; } = subject;

    protected static Argument<string> SuccessorArgument() => Inputs.Argument("SUCCESSOR", "The address of the new owner");

    protected EthereumAddress Successor(Invocation run) => WrittenAddress.ReadEthereum(run.Get(Subject)).OrUsage(Subject);

    /// <summary>The call; it is the owner's unless it says otherwise.</summary>
    protected abstract EvmCall CallOf(Invocation run, RegistryContract contract);

    protected sealed override async Task<Report> RunAsync(Invocation run)
    {
        using var registry = new KeyRegistry(DpkInputs.ReadNetwork(run.Get(_network)));
        var call = CallOf(run, registry.Contract);
        var from = call.From ?? await registry.OwnerAsync(run.Cancellation).OrEnd();
        return await (_owner.AreGiven(run) ? OrderAsync(run, registry.Network, call, from) : WriteAsync(run, registry, call, from));
    }

    private async Task<Report> OrderAsync(Invocation run, DpkNetwork network, EvmCall call, EthereumAddress from)
    {
        var account = await _owner.OpenAsync(run);
        if (account.Address != from)
            throw CommandEndedException.Usage(
                $"this call must come from {from}, and the key's account is {account.Address}",
                "name that account with --key and --path"
            );
        var wallet = await _owner.OpenWalletAsync(run, network, account).OrEnd();
        var ordered = await wallet
            .OrderAsync(call, run.Get(_purpose) ?? $"{Name} in the key registry", run.Orders, run.Cancellation)
            .OrEnd();
        var payment = ordered.Status;
        await RequestHandout.GiveAsync(run, ordered, run.Get(_out));
        return WalletText
            .Report(payment)
            .Line($"next: administrators approve, and the wallet sends it: 'vaultgrid wallet status {payment.Account} {payment.Id}'");
    }

    private async Task<Report> WriteAsync(Invocation run, KeyRegistry registry, EvmCall call, EthereumAddress from)
    {
        var path = run.Get(_out)
            ?? throw CommandEndedException.Usage("give --cluster to order it from the wallet, or --out to write it to a file");
        var nonce = await registry.Chain.NonceAsync(from, BlockTag.Pending, run.Cancellation).OrEnd();
        var prepared = await registry.Chain.PrepareAsync(call with { From = from }, nonce, Chain.Urgency.Fast, run.Cancellation).OrEnd();
        new OutputFiles().Add(path, TransactionJson.Write(prepared.Transaction)).Write();
        return DpkText
            .Fields(
                new JsonObject
                {
                    ["from"] = from.ToString(),
                    ["nonce"] = nonce,
                    ["transaction"] = path,
                }
            )
            .Line(
                "next: 'vaultgrid request new sign-ethereum', 'approve', 'sign', then 'vaultgrid dpk owner send'; a registration meanwhile would take the nonce"
            );
    }
}

internal sealed class OwnerRevokeCommand()
    : OwnerCommand(
        "revoke",
        "Revoke a lost device or gateway",
        $"vaultgrid dpk owner revoke pump.example.com {Files}",
        DpkInputs.Identity()
    )
{
    protected override EvmCall CallOf(Invocation run, RegistryContract contract) => contract.RevokeClient(run.Id(Subject));
}

internal sealed class OwnerHandOverCommand()
    : OwnerCommand("hand-over", "Name the owner's successor", $"vaultgrid dpk owner hand-over {Address} {Files}", SuccessorArgument())
{
    protected override EvmCall CallOf(Invocation run, RegistryContract contract) => contract.TransferOwnership(Successor(run));
}

internal sealed class OwnerAcceptCommand()
    : OwnerCommand(
        "accept",
        "Take the registry over as the successor",
        $"vaultgrid dpk owner accept {Address} {Files}",
        SuccessorArgument()
    )
{
    protected override EvmCall CallOf(Invocation run, RegistryContract contract) =>
        contract.AcceptOwnership() with
        {
            From = Successor(run),
        };
}
