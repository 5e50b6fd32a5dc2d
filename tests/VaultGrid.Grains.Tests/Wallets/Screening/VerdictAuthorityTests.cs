using System.Security.Cryptography;
using VaultGrid.Grains.Screenings;
using VaultGrid.Model.Rules;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>Whose word counts: "screen" screens deposits, "second" screens payments, and "carol" reviews.</summary>
public sealed class VerdictAuthorityTests
{
    private static readonly Screening Asked = new(default, ["second"], DateTimeOffset.UnixEpoch);
    private static readonly string[] Clients = ["carol", "payouts", "screen", "second"];

    private readonly Dictionary<string, ForgedCertificate> _signers;
    private readonly KeyPolicy _policy;

    public VerdictAuthorityTests()
    {
        var grid = new TestGrid(TestClock.Now);
        _signers = Clients.ToDictionary(name => name, name => grid.NewClient(name));
        _signers["admin-1"] = grid.Admins[0];
        _signers["admin-2"] = grid.Admins[1];
        _signers["false-admin"] = grid.Leaf(grid.AdminCa, grid.Admins[1].Identity);
        _signers["false-carol"] = grid.NewClient("carol");
        _signers["false-screen"] = grid.NewClient("screen");
        var rules = PolicyRules.Create([PolicyRule.Understand("permit transfer screened by second").Value], [], [], []).Value;
        _policy = grid.KeyPolicy() with
        {
            Permissions = [.. Clients.Select(name => KeyGrant.For(_signers[name].Parsed, KeyOperations.Sign))],
            Rules = rules.WithDepositScreener("screen").Value.WithReviewers(["carol"]).Value,
        };
    }

    [Theory]
    [InlineData(false, true, DepositMeasure.None, "carol second")]
    [InlineData(false, false, DepositMeasure.None, "carol second")]
    [InlineData(false, false, DepositMeasure.Freeze, "")]
    [InlineData(true, true, DepositMeasure.None, "admin-1 admin-2 carol screen")]
    [InlineData(true, false, DepositMeasure.None, "carol screen")]
    [InlineData(true, false, DepositMeasure.Block, "admin-1 admin-2 carol")]
    [InlineData(true, false, DepositMeasure.Freeze, "carol")]
    [InlineData(true, true, DepositMeasure.Freeze, "")]
    public void Each_verdict_is_taken_only_from_those_who_may_give_it(bool isDeposit, bool clears, DepositMeasure measure, string allowed)
    {
        var found = new ScreeningCase
        {
            Screening = Asked,
            Sheet = default,
            Key = default,
            Clusters = [],
            Effects = [],
            Deposit = isDeposit ? SampleDeposits.Of(1) : null,
        };
        var verdicts = _signers.Keys.Order().Select(name => VerdictOf(name, clears, measure)).ToList();

        Assert.Equal(allowed, string.Join(' ', verdicts.Where(IsTaken).Select(verdict => verdict.By)));
        Assert.DoesNotContain(verdicts, verdict => IsTaken(verdict with { Reason = "other words" }));
        Assert.DoesNotContain(verdicts, verdict => IsTaken(verdict with { Time = verdict.Time.AddHours(1) }));
        Assert.DoesNotContain(verdicts, verdict => IsTaken(verdict with { Clears = !clears }));
        Assert.DoesNotContain(verdicts, verdict => IsTaken(verdict with { Freeze = Hash256.Sha256([1]) }));

        bool IsTaken(GivenVerdict verdict) => VerdictAuthority.Check(found, verdict, _signers[verdict.By].Parsed, _policy).Refusal is null;
    }

    [Theory]
    [InlineData("screen", true)]
    [InlineData("carol", true)]
    [InlineData("admin-1 admin-2", true)]
    [InlineData("admin-1 admin-1", false)]
    [InlineData("admin-1 false-admin false-carol false-screen payouts second", false)]
    public void A_deposit_is_cleared_by_its_screener_a_reviewer_or_the_quorum(string signers, bool isCleared)
    {
        Assert.Equal(isCleared, Judged(clears: true).Clears(_policy));
        Assert.False(Judged(clears: false).Clears(_policy));

        Screening Judged(bool clears) => Asked with { Verdicts = [.. signers.Split(' ').Select(name => VerdictOf(name, clears))] };
    }

    private GivenVerdict VerdictOf(string name, bool clears, DepositMeasure measure = DepositMeasure.None)
    {
        var verdict = new GivenVerdict(name, clears, Asked.Asked, "file 17", _signers[name].Der, default) { Measure = measure };
        var statement = verdict.StatementOn(Asked.Id).ToBytes();
        var signature = ((ECDsa)_signers[name].Key).SignData(statement, HashAlgorithmName.SHA256, DSASignatureFormat.Rfc3279DerSequence);
        return verdict with { Signature = signature };
    }
}
