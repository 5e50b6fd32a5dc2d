using System.Net;
using System.Security.Cryptography;
using VaultGrid.Agent;
using VaultGrid.Agent.Kms;

namespace VaultGrid.Cli.Agents;

/// <summary>The agent's options for the API of AWS KMS.</summary>
internal sealed class KmsOptions : FrontEndOptions
{
    private readonly Option<IPEndPoint?> _address = ListenOption.Create("--kms", "Serve the API of AWS KMS at this address");
    private readonly Option<string?> _accessKeys = Inputs.Optional(
        "--kms-access-keys FILE",
        "Who may call the KMS API: lines of 'ID SECRET', or an AWS credentials file"
    );

    public override void AddTo(AgentHost host, AgentCore core, Invocation run)
    {
        var (address, path) = (run.Get(_address), run.Get(_accessKeys));
        if (address is null && path is null)
            return;
        if (address is null || path is null)
            throw CommandEndedException.Usage("give both --kms and --kms-access-keys: the API takes no call without an access key");
        var keys = LoadKeys(run, path);
        host.Own(keys);
        host.ServeHttp(KmsFrontEnd.Create(core, keys, address));
    }

    private static AccessKeys LoadKeys(Invocation run, string path)
    {
        using var stream = HostOptions.OpenCredentials(run, path);
        var file = GC.AllocateArray<byte>(AccessKeys.FileLimit + 1, pinned: true);
        try
        {
            var length = stream.ReadAtLeast(file, file.Length, throwOnEndOfStream: false);
            return AccessKeys.FromFile(file.AsSpan(0, length)).OrEnd(path);
        }
        finally
        {
            CryptographicOperations.ZeroMemory(file);
        }
    }
}
