using System.Text.RegularExpressions;

namespace VaultGrid.Architecture.Tests;

/// <summary>
/// Model, Chain and the wallet name a chain family only in the families' folders, and the code that builds on them names none, so that no
/// general code takes one family for another.
/// Identifiers and strings count. Comments don't, nor do the names of namespaces: released general types such as UInt256 are in a family's.
/// </summary>
public sealed partial class ChainFamilyTests
{
    private const string Model = "src/core/VaultGrid.Model",
        Chain = "src/chain/VaultGrid.Chain",
        Wallet = "src/grid/VaultGrid.Grains/Wallets";

    // The only exceptions. This list may not grow.
    private static readonly string[] Tables =
    [
        $"{Model}/Families/ChainFamilies.cs",
        $"{Chain}/Families/NodeFamilies.cs",
        $"{Wallet}/Families/ChainLinks.cs",
    ];

    // What names a family beside its folder's name.
    private static readonly string[] OtherNames = ["Ether", "Eip155", "Psbt", "Utxo", "Btc"];

    // Code that only asks the tables. This list may not shrink.
    private static readonly string[] General =
    [
        "src/addons/agent/VaultGrid.Pkcs11*/*.cs",
        "src/addons/airgap/VaultGrid.Channels/*.cs",
        "src/addons/isolated/VaultGrid.Device/*.cs",
        "src/addons/isolated/VaultGrid.Node/*.cs",
        "src/core/VaultGrid.Protocols/*.cs",
        "src/enclave/VaultGrid.Boot/*.cs",
        "src/grid/VaultGrid.Grains.Contracts/*.cs",
        "src/grid/VaultGrid.Silo/*.cs",
        "src/grid/VaultGrid.Telemetry/*.cs",
        "src/people/VaultGrid.Ceremony/*.cs",
        "src/people/VaultGrid.Cli/Wallets/Batches/*.cs",
        "src/people/VaultGrid.Cli/Wallets/Book*.cs",
        "src/people/VaultGrid.Cli/Wallets/Deposits/*.cs",
        "src/people/VaultGrid.Dealer/*.cs",
        "src/sdk/VaultGrid.Client/Wallet/*.cs",
        // Without Signatures/, which fills the released members that are one family's.
        ":(glob)src/sdk/VaultGrid.Client/Verification/*.cs",
        ":(glob)src/sdk/VaultGrid.Client.Chains/*.cs",
        "src/sdk/VaultGrid.Client.Generator/*.cs",
        "src/sdk/VaultGrid.Client.Hosting/*.cs",
        "src/sdk/VaultGrid.Client.Secrets/*.cs",
    ];

    // One pattern at a time, so that a folder that has moved fails the test.
    private static readonly string[] Files =
    [
        .. TrackedFiles.Matching($"{Model}/*.cs", $"{Chain}/*.cs", $"{Wallet}/*.cs"),
        .. General.SelectMany(pattern => TrackedFiles.Matching(pattern)),
    ];

    // As a word of an identifier, in capitals, or in lower case: not the end of "whether".
    private static readonly Regex Name = new(
        string.Join(
            '|',
            FamiliesOf(Model)
                .Concat(OtherNames)
                .Select(name => $@"{name}|\b{name.ToUpperInvariant()}\b|(?<![A-Za-z]){name.ToLowerInvariant()}")
        )
    );

    [Fact]
    public void Only_the_three_tables_name_a_family_outside_its_folders()
    {
        var named =
            from file in Files.Except(Tables)
            where !FamilyFolder().IsMatch(file)
            from line in File.ReadLines(Repository.PathOf(file)).Index()
            where NamesAFamily(line.Item)
            select $"{file}:{line.Index + 1}: {line.Item.Trim()}";
        Assert.True(!named.Any(), $"Ask ChainFamily, NodeFamily or ChainLink instead:\n{string.Join('\n', named)}");
    }

    [Theory]
    [InlineData(Model), InlineData(Chain), InlineData(Wallet)]
    public void A_familys_folder_has_the_name_that_it_has_in_Model_and_a_row_in_its_table(string layer)
    {
        var table = File.ReadAllText(Repository.PathOf(Tables.Single(file => file.StartsWith(layer, StringComparison.Ordinal))));
        Assert.NotEmpty(FamiliesOf(layer));
        Assert.Subset(FamiliesOf(Model), FamiliesOf(layer));
        Assert.All(FamiliesOf(layer), family => Assert.Matches($@"\b{family}(Family\.Instance|Nodes\(\))", table));
    }

    [Theory]
    [InlineData("if (chain is BitcoinLink)", true)]
    [InlineData("var decimals = IsEvm(chain) ? 18 : 8;", true)]
    [InlineData("chain.StartsWith(\"eip155:\", StringComparison.Ordinal)", true)]
    [InlineData("return $\"{amount} BTC\";", true)]
    [InlineData("    // Bitcoin has no nonces.", false)]
    [InlineData("using VaultGrid.Crypto.Ethereum;", false)]
    [InlineData("return \"whether they pay together\";", false)]
    public void A_name_is_found_in_code_and_strings(string line, bool isFound) => Assert.Equal(isFound, NamesAFamily(line));

    private static bool NamesAFamily(string line) => !CommentOrNamespace().IsMatch(line) && Name.IsMatch(line);

    private static HashSet<string> FamiliesOf(string layer) =>
        [
            .. from file in Files
            where file.StartsWith(layer, StringComparison.Ordinal)
            let folder = FamilyFolder().Match(file)
            where folder.Success
            select folder.Groups[1].Value,
        ];

    [GeneratedRegex(@"/Families/(\w+)/")]
    private static partial Regex FamilyFolder();

    [GeneratedRegex(@"^\s*//|^(using|namespace) [\w.]+;$")]
    private static partial Regex CommentOrNamespace();
}
