using System.Diagnostics;

namespace VaultGrid.Benchmarks;

/// <summary>One caller of the PKCS#11 module beside one of SoftHSM2: signatures, new RSA keys, and a listing of many keys.</summary>
internal static class Pkcs11Rows
{
    public const string CurveToken = "vaultgrid-secp256k1";

    /// <summary>The module, which is told where the agent is.</summary>
    public static string ModuleOf(AgentSite site)
    {
        _ = Pkcs11.SetVariable("VAULTGRID_AGENT", site.Socket, 1);
        return Path.GetFullPath("bin/libvaultgrid-pkcs11.so");
    }

    public static async Task MeasureAsync(Report report, Effort effort, AgentSite site, CancellationToken cancellationToken)
    {
        SoftHsm.Open(Directory.CreateDirectory(Path.Combine(site.Grid.Directory, "softhsm")).FullName).Dispose();
        var keys = effort.Count(1000);
        using (var peer = new Pkcs11Token(Pkcs11.Module, SoftHsm.Label))
        {
            foreach (var bits in AgentSite.RsaSizes)
                Sign($"RSA {bits}", "vaultgrid", AgentSite.RsaName(bits), bits);
            Sign("ECDSA", CurveToken, AgentSite.Digests, null);

            var generations = effort.IsQuick ? 2 : AgentSite.RsaGenerations;
            foreach (var bits in AgentSite.RsaSizes)
                await MeasureGenerationAsync(report, site, peer, (bits, generations), cancellationToken);

            Progress.Say($"making {keys} keys in SoftHSM2 and in the vault");
            for (var made = (AgentSite.RsaSizes.Length * (1 + generations)) + 1; made < keys; made++)
                peer.Generate($"key-{made}");

            void Sign(string name, string token, string label, int? rsaBits)
            {
                peer.Generate(label, rsaBits);
                using var vault = new Pkcs11Token(ModuleOf(site), token);
                var (own, theirs) = (vault.Signing(label, rsaBits is not null), peer.Signing(label, rsaBits is not null));
                _ = Rate.Round([own], effort.Round * effort.WarmUps, out _);
                Sample Time(Action sign) => Rate.Of(effort, 1, () => sign).Inverse(1000);
                report.Add($"PKCS#11 {name} signature, 1 caller", "ms", Time(own), $"SoftHSM2 {name} signature", Time(theirs));
            }
        }

        await site.OfferAsync(keys, cancellationToken);
        Sample Listing(string module, string token) =>
            Sample.Of([.. Enumerable.Range(0, effort.Rounds).Select(_ => TimeListing(module, token, keys))]);
        report.Add(
            $"PKCS#11 listing of {keys:N0} keys",
            "ms",
            Listing(ModuleOf(site), CurveToken),
            "SoftHSM2's listing",
            Listing(Pkcs11.Module, SoftHsm.Label)
        );
    }

    // The search for primes takes a random time, so both take turns, and each key is a sample.
    private static async Task MeasureGenerationAsync(
        Report report,
        AgentSite site,
        Pkcs11Token peer,
        (int Bits, int Count) keys,
        CancellationToken cancellationToken
    )
    {
        var (own, theirs) = (new List<double>(), new List<double>());
        for (var made = 0; made < keys.Count; made++)
        {
            var started = Stopwatch.GetTimestamp();
            await site.GenerateRsaAsync(keys.Bits, cancellationToken);
            own.Add(Stopwatch.GetElapsedTime(started).TotalMilliseconds);
            started = Stopwatch.GetTimestamp();
            peer.Generate($"rsa-{keys.Bits}-{made}", keys.Bits);
            theirs.Add(Stopwatch.GetElapsedTime(started).TotalMilliseconds);
        }

        var name = $"RSA {keys.Bits} key generation";
        report.Add($"{name} in a Domain", "ms", Sample.Of([.. own]), $"SoftHSM2 {name}", Sample.Of([.. theirs]));
    }

    // From C_Initialize to C_Finalize, so that no cache of an earlier listing helps.
    private static double TimeListing(string module, string label, int expected)
    {
        var started = Stopwatch.GetTimestamp();
        using (var token = new Pkcs11Token(module, label))
        {
            if (token.ListKeys() is var listed && listed < expected)
                throw new BenchmarkException($"the token '{label}' listed {listed} of {expected} keys");
        }
        return Stopwatch.GetElapsedTime(started).TotalMilliseconds;
    }
}
