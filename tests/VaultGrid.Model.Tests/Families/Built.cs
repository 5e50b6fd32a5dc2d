using VaultGrid.Crypto;
using VaultGrid.Model.Effects;

namespace VaultGrid.Model.Tests.Families;

/// <summary>The transactions of the folder <c>built</c>, which @solana/kit 8.6 and tronweb 6.5 made.</summary>
internal static class Built
{
    public const string SolanaPayer = "9XT7eZNCnJDPv8BCST3aycFhnBz9j5rC7gEnYcfChUzo",
        SolanaPayee = "H67EKthTFqyifKUhYMh5qwdvXQnX5qMpkGBrUtFwoMWY",
        NonceBlockhash = "5wbD6GsVBReHetMUw17QcNne8BjB1xSKRoU4JYpafEx5",
        TronPayer = "TXYiRqNY9xSjpuLQhhH3UPQx6A7Lsx34gW",
        TronPayee = "TSnj8A1Gydm251NcMxy1UBJ4hsaZ7RZWYt";

    public static IEnumerable<string> Names =>
        Directory.GetFiles(Folder).Select(file => Path.GetFileName(file)).Order(StringComparer.Ordinal);

    private static string Folder => Repository.PathOf("tests", "VaultGrid.Model.Tests", "Families", "built");

    public static byte[] File(string name) => System.IO.File.ReadAllBytes(Path.Combine(Folder, name));

    public static SignOnlyFamily FamilyOf(string name) =>
        SignOnlyFamily.All.Single(family => name.StartsWith(family.Namespace, StringComparison.Ordinal));

    public static byte[] Document(string name) => WrittenTransaction.Read(File(name), FamilyOf(name)).Value;

    public static Outcome<SigningReading> Read(this SignOnlyFamily family, byte[] document, TokenBook? tokens = null) =>
        SigningReader.Read(
            new SigningSubject.Document(family.TransactionAlgorithm, Hash256.Sha256(document)),
            family.PathOf(0, 0, hardened: false),
            document,
            tokens ?? TokenBook.BuiltIn
        );
}
