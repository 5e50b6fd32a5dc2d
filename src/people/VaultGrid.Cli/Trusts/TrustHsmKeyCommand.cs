using System.Security.Cryptography;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Pins;
using VaultGrid.Client;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Trusts;

/// <summary>A new HSM for a chain: its enclave makes a wrap key and signs it with its D key.</summary>
internal sealed class TrustHsmKeyCommand()
    : LeafCommand(
        "hsm-key",
        "Have a node join a lineage: the node makes a wrap key, once, and shows the public keys",
        "vaultgrid trust hsm-key 1/1 --chain 3f0c… --out hsm-1-1.json"
    )
{
    private readonly Argument<NodeId> _node = Inputs.NodeArgument();
    private readonly Option<TrustId?> _chain = Inputs.Chain("Id of the lineage; without this option a new id is drawn and shown");
    private readonly Option<string> _kind = Inputs.Optional("--kind", "Kind of the wrap key", "p256").Among("p256", "rsa3072");
    private readonly Option<string> _out = Inputs.Required("--out FILE", "Where the node's public keys go");

    /// <summary>A node's keys for a chain, signed by it.</summary>
    public static async Task<HsmKey> AskAsync(Invocation run, TrustId chain, NodeId node, string kind)
    {
        var status = await run.Trusts.NewHsmKeyAsync(chain, new HsmKeyRequest(node, kind), run.Cancellation).OrEnd();
        var key = HsmKey.Parse(status.Document.Span, new CertificateCache()).OrEnd("the grid's answer");
        if (key.Chain != chain || key.Hsm.Certificate.Identity != CertificateIdentity.Device(node) || !key.Hsm.IsSigned(chain))
            throw CommandEndedException.Refused(
                new Refusal(RefusalCode.TrustSignature, "the grid's answer is not this node's key for this lineage")
            );
        await NamedDevice.CheckPinnedAsync(run, node, key.Hsm.Certificate);
        return key;
    }

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var path = OutputFiles.Check(run.Get(_out));
        var chain = run.Get(_chain) ?? TrustId.FromRandom(RandomNumberGenerator.GetBytes(16));
        var key = await AskAsync(run, chain, run.Get(_node), run.Get(_kind));
        new OutputFiles().Add(path, TrustFile.ToFile(HsmKey.Kind, key.ToBytes())).Write();
        var json = TrustText.Json(key.Hsm);
        json["chain"] = chain.ToString();
        json["file"] = path;
        return new Report(json)
            .Line($"wrote {path}")
            .Field("lineage", chain)
            .Field("node", key.Hsm.Signatory)
            .Field("device key", key.Hsm.Signatory.Key)
            .Field("wrap key", key.Hsm.WrapKey.Hash);
    }
}
