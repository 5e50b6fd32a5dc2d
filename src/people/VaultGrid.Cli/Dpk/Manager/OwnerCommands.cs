using System.CommandLine;
using System.Text.Json.Nodes;
using VaultGrid.Chain.Evm;
using VaultGrid.Cli.Files;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Dpk;

namespace VaultGrid.Cli.Dpk;

/// <summary>Writes a transaction that the rules keep from the key manager, for <c>request new sign-ethereum</c>.</summary>
internal abstract class OwnerCommand : LeafCommand
{
    protected const string Files = "--network registry/network.json --out transaction.json",
        Address = "0x70997970C51812dc3A010C7d01b50e0d17dc79C8";

    private readonly Option<string> _network = DpkInputs.Network();
    private readonly Option<string> _out = new("--out")
    {
        Description = "The transaction, to be approved and signed",
        HelpName = "FILE",
        Required = true,
    };

    protected OwnerCommand(string name, string description, string example, Argument<string> subject)
        : base(name, description, example)
    {
        Arguments.Add(Subject = subject);
        Options.Add(_network);
        Options.Add(_out);
    }

    protected Argument<string> Subject { get; }

    protected static Argument<string> SuccessorArgument() => new("SUCCESSOR") { Description = "The address of the new owner" };

    protected EthereumAddress Successor(Invocation run) => WrittenAddress.ReadEthereum(run.Get(Subject)).OrUsage(Subject);

    /// <summary>The call; it is the owner's unless it says otherwise.</summary>
    protected abstract EvmCall CallOf(Invocation run, RegistryContract contract);

    protected sealed override async Task<Report> RunAsync(Invocation run)
    {
        using var registry = new KeyRegistry(DpkInputs.ReadNetwork(run.Get(_network)));
        var call = CallOf(run, registry.Contract);
        var from = call.From ?? await registry.OwnerAsync(run.Cancellation).OrEnd();
        var nonce = await registry.Chain.NonceAsync(from, BlockTag.Pending, run.Cancellation).OrEnd();
        var prepared = await registry.Chain.PrepareAsync(call with { From = from }, nonce, Chain.Urgency.Fast, run.Cancellation).OrEnd();
        new OutputFiles().Add(run.Get(_out), TransactionJson.Write(prepared.Transaction)).Write();
        return DpkText
            .Fields(
                new JsonObject
                {
                    ["from"] = from.ToString(),
                    ["nonce"] = nonce,
                    ["transaction"] = run.Get(_out),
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
        "Write the transaction that revokes a lost device",
        $"vaultgrid dpk owner revoke pump.example.com {Files}",
        DpkInputs.Identity()
    )
{
    protected override EvmCall CallOf(Invocation run, RegistryContract contract) => contract.RevokeClient(run.Id(Subject));
}

internal sealed class OwnerHandOverCommand()
    : OwnerCommand(
        "hand-over",
        "Write the transaction that names the owner's successor",
        $"vaultgrid dpk owner hand-over {Address} {Files}",
        SuccessorArgument()
    )
{
    protected override EvmCall CallOf(Invocation run, RegistryContract contract) => contract.TransferOwnership(Successor(run));
}

internal sealed class OwnerAcceptCommand()
    : OwnerCommand(
        "accept",
        "Write the transaction with which the successor takes over",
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
