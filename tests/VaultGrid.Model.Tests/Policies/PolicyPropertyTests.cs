using FsCheck;
using FsCheck.Fluent;
using VaultGrid.Crypto;

namespace VaultGrid.Model.Tests.Policies;

/// <summary>What holds for every policy and every path, whichever they are.</summary>
public sealed class PolicyPropertyTests
{
    private static readonly Gen<uint> Index = Gen.Elements(0u, 1u, 7u, 60u, 0x7fffffffu);

    private static readonly Gen<string> Step = Gen.Elements("*", "*'", "0", "0'", "7", "7'", "44'", "2147483647", "2147483647'");

    private static readonly Gen<string> Pattern = Step.ListOf().Select(steps => string.Join('/', steps.Take(5).Prepend("m")));

    private static readonly Gen<DerivationPath> Path = Index
        .Zip(ArbMap.Default.GeneratorFor<bool>(), (index, hardened) => hardened ? index | 0x80000000 : index)
        .ListOf()
        .Select(steps => DerivationPath.Parse(Text([.. steps.Take(5)])).Value);

    private static readonly Gen<KeyPolicy> Policy =
        from admins in Gen.Choose(1, 9).ListOf().Where(numbers => numbers.Count > 0)
        from quorum in Gen.Choose(1, 9)
        from algorithms in Gen.SubListOf(Enum.GetValues<SigningAlgorithm>())
        from paths in Pattern.ListOf()
        from clients in Gen.SubListOf(["desk", "ops", "a", "z-9"])
        from operations in Gen.Choose(1, 7)
        from refresh in Gen.Choose(0, 1_000_000)
        from number in Gen.Choose(1, 3)
        select new KeyPolicy
        {
            KeyId = KeyId.Parse("treasury"),
            Number = (ulong)number,
            Predecessor = number == 1 ? null : Hash256.Sha256([(byte)number]),
            Quorum = Math.Min(quorum, admins.Distinct().Count()),
            Admins =
            [
                .. admins
                    .Distinct()
                    .Select(admin => new PolicyAdmin($"vaultgrid://admin/{admin}", Hash256.Sha256([(byte)admin])))
                    .OrderBy(admin => admin.Identity, StringComparer.Ordinal),
            ],
            Algorithms = [.. algorithms],
            Paths =
            [
                .. paths.Distinct().Select(path => PathPattern.TryParse(path, out var pattern) ? pattern : throw new FormatException(path)),
            ],
            Permissions =
            [
                .. clients
                    .Order(StringComparer.Ordinal)
                    .Select(client => new KeyGrant($"vaultgrid://client/{client}", Hash256.Sha256([1]), (KeyOperations)operations)),
            ],
            Refresh = refresh < 60 ? null : TimeSpan.FromSeconds(refresh),
        };

    [Fact]
    public void A_policy_reads_back_from_its_only_encoding() =>
        Policy.Holds(policy =>
        {
            var utf8 = policy.ToUtf8();
            var read = KeyPolicy.Parse(utf8).Value;
            Assert.Equal(utf8, read.ToUtf8());
            Assert.Equal(policy, read);
            Assert.True((policy with { Number = policy.Number + 1, Predecessor = policy.Hash() }).CheckFollows(read).Refusal is null);
        });

    [Fact]
    public void Whatever_changes_in_a_policy_changes_its_name_or_is_refused() =>
        Policy
            .Zip(Gen.Choose(0, int.MaxValue).Zip(Gen.Choose(1, 255)))
            .Holds(made =>
            {
                var (policy, (at, bits)) = made;
                var utf8 = policy.ToUtf8();
                utf8[at % utf8.Length] ^= (byte)bits;
                if (KeyPolicy.Parse(utf8).Is(out var read, out _))
                    Assert.Equal(utf8, read.ToUtf8());
            });

    [Fact]
    public void A_pattern_allows_the_paths_of_its_depth_that_fit_step_by_step() =>
        Pattern
            .Zip(Path)
            .Holds(
                made =>
                {
                    var (text, path) = made;
                    Assert.True(PathPattern.TryParse(text, out var pattern));
                    string[] wanted = text.Split('/')[1..],
                        steps = path.ToString().Split('/')[1..];
                    var fits = wanted
                        .Zip(steps)
                        .All(pair => pair.First == pair.Second || pair.First == (pair.Second.EndsWith('\'') ? "*'" : "*"));
                    Assert.Equal(fits && wanted.Length == steps.Length, pattern.Allows(path));
                    Assert.Equal(fits && wanted.Length >= steps.Length, pattern.AllowsAbove(path));
                },
                tries: 1000
            );

    private static string Text(uint[] steps) =>
        string.Join('/', steps.Select(step => (step & 0x80000000) == 0 ? $"{step}" : $"{step & 0x7fffffff}'").Prepend("m"));
}
