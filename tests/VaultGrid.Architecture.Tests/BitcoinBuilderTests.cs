using System.Reflection.Metadata;
using System.Reflection.PortableExecutable;

namespace VaultGrid.Architecture.Tests;

/// <summary>NBitcoin builds transactions and the enclave's own code reads them, so that one bug can't fool both.</summary>
public sealed class BitcoinBuilderTests
{
    private const string Library = "NBitcoin",
        Builder = "VaultGrid.Chain";

    [Fact]
    public void Only_the_chain_client_references_NBitcoin()
    {
        var files = Directory
            .GetFiles(Repository.PathOf("src"), "*.csproj", SearchOption.AllDirectories)
            .Concat(Directory.GetFiles(Repository.Root, "Directory.Build.*"));
        var users = files.Where(path => File.ReadAllText(path).Contains($"\"{Library}", StringComparison.Ordinal));
        Assert.Equal([Builder], users.Select(Path.GetFileNameWithoutExtension));
    }

    [Fact]
    public void No_project_of_core_enclave_or_isolated_node_reaches_the_chain_client()
    {
        var projects = Directory
            .GetDirectories(Repository.PathOf("src", "core"))
            .Concat(Directory.GetDirectories(Repository.PathOf("src", "enclave")))
            .Concat(["VaultGrid.Tunnels", "VaultGrid.Node"]);
        Assert.All(projects, project => Assert.DoesNotContain(Builder, ProjectReferences.Reachable(Path.GetFileName(project))));
    }

    [Fact]
    public void The_enclave_is_shipped_without_NBitcoin() =>
        Assert.DoesNotContain(
            Library,
            File.ReadAllText(BuiltFiles.PathOf("VaultGrid.Enclave", "vaultgrid-enclave.deps.json")),
            StringComparison.Ordinal
        );

    [Fact]
    public void The_chain_client_builds_with_NBitcoin_and_with_nothing_of_the_enclaves()
    {
        using var file = new PEReader(File.OpenRead(BuiltFiles.PathOf(Builder, $"{Builder}.dll")));
        var metadata = file.GetMetadataReader();
        var used = metadata
            .MemberReferences.Select(metadata.GetMemberReference)
            .Where(member => member.Parent.Kind == HandleKind.TypeReference)
            .Select(member => (Type: metadata.GetTypeReference((TypeReferenceHandle)member.Parent).Name, member.Name))
            .Select(member => $"{metadata.GetString(member.Type)}.{metadata.GetString(member.Name)}")
            .ToList();

        string[] enclaves =
        [
            "PsbtCreator.",
            "BitcoinTransaction..ctor",
            "TransactionOutput..ctor",
            "ExtendedPublicKey.Derive",
            "MultisigWallet.ScriptAt",
            "BitcoinAccountTypes.ScriptOf",
            "BitcoinAccountTypes.SigningWeight",
            "TaprootOutput.",
            "LockingScript.get_Dust",
        ];
        Assert.Contains("PSBT.FromTransaction", used);
        Assert.DoesNotContain(used, member => enclaves.Any(own => member.StartsWith(own, StringComparison.Ordinal)));
    }
}
