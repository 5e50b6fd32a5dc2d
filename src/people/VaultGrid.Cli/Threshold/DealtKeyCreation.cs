using System.Security.Cryptography;
using System.Text.Json.Nodes;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Keys;
using VaultGrid.Cli.Requests;
using VaultGrid.Dealing;

namespace VaultGrid.Cli.Threshold;

/// <summary>
/// Deals a key to several clusters: needs no grid and opens no connection. Leaves the request to be approved and beside it the package
/// (policy, manifest, sealed parts); the key itself is gone when the command ends.
/// </summary>
internal sealed class DealtKeyCreation : OptionGroup
{
    private readonly DealOptions _deal = new();
    private readonly WrapKeyInputs _wrapKeys = new();
    private readonly KeyToImport _existing = new();

    public async Task<Report> RunAsync(Invocation run, KeyId name, NewKeyOptions options)
    {
        var terms = await options.Request.ReadAsync(run);
        var clusters = _deal.Clusters(run);
        var authorities = CertificateFile.ReadTrusted(run.Get(options.Request.Authorities)!, run.Now);
        var order = new DealOrder
        {
            FirstPolicy = options.Policy.First(run, name, KeyKind.ThresholdEcdsa, _existing.DefaultPaths(run)),
            Threshold = run.Get(_deal.Threshold),
            Recipients = _wrapKeys.Read(run, name, authorities),
            Modulus = _deal.Modulus(run),
        };
        var wrapped = order.Recipients.Select(recipient => recipient.Statement.Node.Cluster).ToList();
        if (!ClusterSet.TryCreate(wrapped, out var covered) || !covered.Equals(clusters))
            throw CommandEndedException.Usage(
                $"--clusters names {clusters}, --wrap-key is given for {(wrapped.Count == 0 ? "none" : string.Join(", ", wrapped))}",
                "one wrap key of each cluster is needed"
            );
        _ = DealCeremony.Check(order).OrEnd();
        _ = OutputFiles.Check(RequestFile.DocumentPath(run.Get(options.Request.Out)));
        var admins = AdminsInForce.Read(run.Get(options.Admins)!).Hash();

        var dealt = Deal(run, order);
        var request = new DealKeyRequest
        {
            Id = terms.Id,
            Cluster = order.Recipients[0].Statement.Node.Cluster,
            Clusters = clusters,
            Policy = admins,
            Revocations = terms.Revocations,
            Expires = terms.Expires,
            Purpose = terms.Purpose,
            KeyId = order.FirstPolicy.KeyId,
            Kind = KeyKind.ThresholdEcdsa,
            Manifest = dealt.Manifest,
            FirstPolicy = order.FirstPolicy.Hash(),
        };
        var report = options.Request.Write(run, request, dealt.Package.ToBytes());
        var key = dealt.KeyIn(RequestDocument.Of(request));
        var json = report.Json.AsObject();
        json["key"] = key.ToString();
        var warning = _existing.Warning(run);
        json["imported"] = warning is not null;
        json["limits"] = new JsonArray([.. ThreatModel.Lines.Select(line => (JsonNode)line)]);
        report.Field("key hash", key);
        foreach (var line in ThreatModel.Lines)
            report.Line(line);
        if (warning is not null)
            report.Line(warning);
        return report.Line(
            "next: 'vaultgrid threshold verify-manifest' and 'vaultgrid approve' by the administrators, then 'vaultgrid request execute'"
        );
    }

    private DealtKey Deal(Invocation run, DealOrder order)
    {
        var watch = new DealProgress(run.Screen);
        using var random = RandomNumberGenerator.Create();
        using var existing = _existing.Read(run, out var chainCode);
        return (
            existing is null
                ? DealCeremony.Deal(order, random, watch.Show, run.Cancellation)
                : DealCeremony.Shard(order, existing, chainCode, random, watch.Show, run.Cancellation)
        ).OrEnd();
    }
}
