using System.Collections.Concurrent;
using Amazon.KeyManagementService;
using Amazon.Runtime;
using SigningAlgorithm = VaultGrid.Model.SigningAlgorithm;

namespace VaultGrid.Agent.Tests.Kms;

/// <summary>The assembly's KMS agent, its keys, and AWS's own client for it.</summary>
internal sealed class KmsDesk(AgentGrid grid)
{
    public const string AccessKey = "AKIAVAULTGRIDTESTS01",
        Secret = "tests/only+0123456789abcdefghijklmnopqrs",
        Region = "eu-central-1";

    private static readonly ConcurrentDictionary<string, Task<KeyReference>> Keys = new();

    // An AWS client otherwise reads the user's files, and looks for the metadata service of EC2.
    static KmsDesk()
    {
        Environment.SetEnvironmentVariable("AWS_EC2_METADATA_DISABLED", "true");
        Environment.SetEnvironmentVariable("AWS_CONFIG_FILE", "/dev/null");
        Environment.SetEnvironmentVariable("AWS_SHARED_CREDENTIALS_FILE", "/dev/null");
        Environment.SetEnvironmentVariable("AWS_PROFILE", null);
    }

    public string[] Arguments
    {
        get
        {
            var file = Path.Combine(grid.Folder, "kms-access-keys");
            if (!File.Exists(file))
                File.WriteAllText(file, $"{AccessKey} {Secret}\n");

            // It lists again when it misses a key.
            return ["--kms", "127.0.0.1:0", "--kms-access-keys", file, "--refresh", "5m"];
        }
    }

    public static AmazonKeyManagementServiceClient ClientOf(AgentProcess agent, string accessKey = AccessKey, string secret = Secret) =>
        new(
            new BasicAWSCredentials(accessKey, secret),
            new AmazonKeyManagementServiceConfig
            {
                ServiceURL = agent.Address("kms").ToString(),
                AuthenticationRegion = Region,
                DefaultConfigurationMode = DefaultConfigurationMode.Standard,
            }
        );

    public Task<AgentProcess> AgentAsync() => grid.AgentAsync(Arguments);

    public async Task<AmazonKeyManagementServiceClient> ClientAsync() => ClientOf(await AgentAsync());

    /// <summary>The alias of a key such as <c>shared ecdsa</c> or <c>domain aes-256</c>, which is made at its first use.</summary>
    public async Task<string> AliasAsync(string key) => $"alias/{await Keys.GetOrAdd(key, CreateAsync)}";

    private Task<KeyReference> CreateAsync(string key)
    {
        var name = $"kms-{key.Replace(' ', '-')}";
        return key.Split(' ') switch
        {
            ["domain", var kind] when MasterKeyKinds.TryParse(kind, out var master) => grid.DomainAsync(master),
            ["shared", "symmetric"] => grid.DiseAsync(name),
            ["shared", "ecdsa"] => grid.ShareAsync(grid.Permitting(name, [SigningAlgorithm.EcdsaSecp256k1], "m"), KeyKind.Ecdsa),
            ["shared", "ecdsa-p256"] => grid.ShareAsync(grid.Permitting(name, [SigningAlgorithm.EcdsaP256], "m"), KeyKind.EcdsaP256),
            ["shared", "ed25519"] => grid.ShareAsync(grid.Permitting(name, [SigningAlgorithm.Ed25519], "m"), KeyKind.Ed25519),
            ["copied"] => grid.CopyAsync(grid.Attended(name, [SigningAlgorithm.EcdsaSecp256k1], "m/44'/60'/0'/0/*")),
            ["dealt"] => grid.DealAsync(grid.Attended(name, [SigningAlgorithm.EcdsaSecp256k1], "m")),
            ["transactions"] => grid.CopyAsync(grid.Attended(name, [SigningAlgorithm.EthereumTransaction], "m")),
            _ => throw new ArgumentOutOfRangeException(nameof(key), key, "Not a key of these tests."),
        };
    }
}
