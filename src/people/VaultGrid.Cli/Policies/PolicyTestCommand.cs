using System.Text;
using System.Text.Json.Nodes;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Keys;
using VaultGrid.Cli.Requests;
using VaultGrid.Model.Rules;

namespace VaultGrid.Cli.Policies;

/// <summary>
/// Says what a policy's rules would make of something, and which of them decides: enclaves tell nobody. Uses no grid and counts nothing.
/// </summary>
internal sealed class PolicyTestCommand()
    : LeafCommand(
        "test",
        "Say what a policy's rules would make of something, and which rule decides",
        "vaultgrid policy test rules.txt transfer.json --approved-by 1 --approved-by 3"
    )
{
    private readonly Argument<string> _policy = Inputs.Argument(
        "POLICY",
        "A policy's document, what 'key show --json' answered, or a file of rules as --rules takes"
    );
    private readonly Argument<string> _subject = Inputs.Argument(
        "FILE",
        $"What would be signed: a request, typed data, a PSBT, or a transaction {AnyTransactionFile.Forms}"
    );
    private readonly Option<DerivationPath?> _path = Inputs.Path(
        "The account that would sign; a request names its own [default: the chain's first, such as m/44'/60'/0'/0/0]"
    );
    private readonly Option<string?> _algorithm = Inputs
        .Optional("--algorithm", "Whose transaction this is [default: what the file tells]")
        .Among([.. AnyTransactionFile.Algorithms.Select(algorithm => algorithm.Name())]);
    private readonly SolanaOptions _solana = new();
    private readonly Option<string?> _account = AccountKeyInput.Option("PSBTs are read with it");
    private readonly Option<string?> _self = Inputs.Optional("--address ADDRESS", "The account's address, where rules say 'self'");
    private readonly Option<string?> _payeePath = Inputs.Optional(
        "--payee-path PATH",
        "Take the first payee for the key's own address at this path; a request names its own"
    );

    private readonly Option<uint[]> _approvers = Inputs.Optional<uint[]>(
        "--approved-by N",
        "Number of an administrator who approved; may be given again",
        []
    );
    private readonly Option<string?> _caller = Inputs.Optional("--caller NAME", "Name of a client who calls without people");
    private readonly Option<string[]> _screeners = Inputs.Optional<string[]>(
        "--cleared-by NAME",
        "Name of a screener who has cleared the transaction; may be given again",
        []
    );
    private readonly Option<TimeSpan?> _waited = Inputs.Span("--waited", "How long the approved request has waited");

    protected override Task<Report> RunAsync(Invocation run)
    {
        var (rules, policy) = ReadPolicy(run, run.Get(_policy));
        var quorum = policy?.Quorum ?? 1;
        var choice = new TransactionChoice(
            SigningAlgorithms.TryParse(run.Get(_algorithm) ?? "", out var named) ? named : null,
            IsHardened: (policy?.Paths ?? [.. rules.Rules.SelectMany(rule => rule.Paths)]).Any(pattern =>
                $"{pattern}".Contains('\'', StringComparison.Ordinal)
            ),
            (one, document) => _solana.AddTo(run, one, document)
        );
        var (algorithm, reading) = SubjectFile.Read(run.Get(_subject), run.Get(_path), run.Get(_account), rules.Book, choice);
        var family = algorithm.Family() as SignOnlyFamily ?? (ChainFamily)EvmFamily.Instance;
        var self = run.Get(_self) is { } address ? family.ReadAddress(address).OrEnd("--address") : null;
        if (run.Get(_payeePath) is { } written)
            reading = reading with { PayeePath = DerivationPath.Parse(written).OrEnd("--payee-path") };
        reading = reading with
        {
            Warnings = [.. RuleReview.Loopholes(rules), .. Model.Effects.Lookalikes.Of(reading, rules.Addresses), .. reading.Warnings],
        };
        var paths = reading.Parts.Select(part => part.Path).Append(reading.PayeePath).OfType<DerivationPath>();
        if (policy is not null && paths.FirstOrDefault(path => policy.CheckUse(algorithm, path).Refusal is not null) is { } outside)
            return Task.FromResult(Outside(policy, algorithm, outside));

        // Only enclaves can derive the payee, so its path is taken at its word here.
        var ownPayee = reading.Effects.Select(effect => effect.Beneficiary).FirstOrDefault(payee => payee is not (null or "self"));
        var judged = rules.Judge(reading, self, quorum, ownPayee);
        if (judged is not Judgement.Permitted { Settlement: var settlement })
            return Task.FromResult(VerdictText.Refused(reading, judged));

        var harmless = reading with { Effects = [.. reading.Effects.Select(effect => effect with { Loss = null })] };
        if (rules.Judge(harmless, self, quorum, ownPayee) is Judgement.Permitted { Settlement: var otherwise })
            reading = reading with { Warnings = [.. reading.Warnings, .. StoppedByLosses(settlement, otherwise)] };
        return Task.FromResult(
            run.Get(_approvers).Length == 0 && run.Get(_caller) is null
                ? VerdictText.Permits(reading, settlement, quorum)
                : VerdictText.Decided(reading, settlement.Decide(Claim(run), use => use.Amount <= use.Limit.Most), rules)
        );
    }

    // A verdict lists only the permits that fit.
    private static IEnumerable<string> StoppedByLosses(RuleSettlement settlement, RuleSettlement withoutLosses) =>
        withoutLosses
            .Effects.Zip(settlement.Effects, (harmless, real) => harmless.Permits.Except(real.Permits))
            .SelectMany(permits => permits)
            .Distinct()
            .Select(permit => $"'except losses' keeps this payment from '{permit}'");

    private static Report Outside(KeyPolicy policy, SigningAlgorithm algorithm, DerivationPath path)
    {
        var refusal = policy.CheckUse(algorithm, path).Refusal!;
        var outcome = refusal.Code == RefusalCode.PolicyAlgorithm ? "algorithm" : "path";
        var json = new JsonObject { ["outcome"] = outcome, [outcome] = outcome == "path" ? path.ToString() : algorithm.Name() };
        return new Report(json) { Exit = ExitCode.Refused }.Field("refused", refusal.Detail);
    }

    // Rules alone are asked as those of a key that may sign everything everywhere.
    private static (PolicyRules Rules, KeyPolicy? Policy) ReadPolicy(Invocation run, string path)
    {
        var utf8 = InputFile.Utf8(path);
        var text = Encoding.UTF8.GetString(utf8);
        if (!text.AsSpan().TrimStart().StartsWith('{'))
        {
            var written = RuleFile.Parse(text, path);
            NewRules.Check(run, written, path);
            NewRules.CheckSize(written, path);
            return (written, null);
        }

        var policy = PolicyFile.Read(utf8, path);
        return policy.Rules is { } rules
            ? (rules, policy)
            : throw CommandEndedException.Refused(
                new Refusal(
                    RefusalCode.PolicyRules,
                    $"{path} has no rules: {policy.Quorum} of {policy.Admins.Length} administrators approve whatever its algorithms and paths allow"
                )
            );
    }

    // Who approved is taken at its word here: signatures and certificates are 'vaultgrid verify approvals'.
    private RuleClaim Claim(Invocation run) =>
        new()
        {
            Approvers =
            [
                .. run.Get(_approvers)
                    .Distinct()
                    .Select(number => new PolicyAdmin(Model.Certificates.CertificateIdentity.Admin(Math.Max(1, number)).Uri, default)),
            ],
            Caller = run.Get(_caller),
            ClearedBy = [.. run.Get(_screeners)],
            Now = run.Now,
            Since = _ => run.Now - run.Get(_waited),
        };
}
