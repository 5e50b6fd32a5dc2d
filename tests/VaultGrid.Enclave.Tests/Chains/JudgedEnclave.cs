using System.Text.Json;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;
using VaultGrid.Model.Rules;

namespace VaultGrid.Enclave.Tests;

/// <summary>Enclaves that answer a script in lines of JSON: tests/independent/judge/enclave.mjs is the other side.</summary>
internal sealed class JudgedEnclave(IJudgedKeys keys)
{
    private readonly TestGrid _grid = keys.Grid;
    private readonly SharedClient _client = new(keys.Grid, "payouts");
    private readonly SharedClient _screen = new(keys.Grid, "screen");
    private readonly Dictionary<string, PerformCall> _approvals = [];
    private Hash256 _lastSheet;
    private int _keys;
    private Hash256 _key;
    private KeyPolicy _policy = keys.Grid.KeyPolicy();

    public async Task<string> AnswerAsync(string line)
    {
        var question = JsonSerializer.Deserialize<Question>(line, JsonSerializerOptions.Web)!;
        var outcome = question.Create is { } key ? await CreateAsync(key) : await SignAsync(question.Sign!);
        return JsonSerializer.Serialize(
            outcome.Is(out var answer, out var refusal) ? answer : new Answer { Refused = refusal.Detail },
            JsonSerializerOptions.Web
        );
    }

    private static Outcome<PolicyRules> RulesOf(NewKey key) =>
        PolicyRules.CreateWithPrices(
            key.Rules.Select(rule => PolicyRule.Understand(rule).Value),
            key.Tokens.Select(text => PolicyToken.TryParse(text, out var token) ? token : throw new FormatException(text)),
            key.Lists.Select(text => NamedAddress.TryParse(text, out var address) ? address : throw new FormatException(text)),
            [ApproverGroup.TryParse("desk 1", out var desk) ? desk : throw new FormatException()],
            [],
            (key.Prices ?? []).Select(price => PolicyPrice.Understand(price).Value)
        );

    private static SigningAlgorithm AlgorithmOf(string name) =>
        SigningAlgorithms.TryParse(name, out var algorithm) ? algorithm : throw new FormatException(name);

    private static byte[] BytesOf(string hex) => Convert.FromHexString(hex.AsSpan(2));

    private async Task<Outcome<Answer>> CreateAsync(NewKey key)
    {
        if (!RulesOf(key).Is(out var rules, out var refusal))
            return refusal;
        _policy = TestGrid.Policy(KeyId.Parse($"judged-{++_keys}"), 2, _grid.Admins, null, key.Paths) with
        {
            Algorithms = [.. key.Algorithms.Select(AlgorithmOf)],
            Permissions = [_client.May(KeyOperations.Sign), _screen.May(KeyOperations.Sign)],
            Rules = rules,
        };
        _key = await keys.CreateAsync(_policy);
        return new Answer
        {
            Accounts = await Task.WhenAll(key.Accounts.Select(path => keys.AccountAsync(_key, DerivationPath.Parse(path).Value))),
        };
    }

    private async Task<Outcome<Answer>> SignAsync(Asked asked)
    {
        var (algorithm, path, document) = (AlgorithmOf(asked.Algorithm), DerivationPath.Parse(asked.Path).Value, BytesOf(asked.Document));
        var account = SigningSubject.Document.HasAccount(algorithm)
            ? ExtendedPublicKey.Parse(await keys.AccountAsync(_key, path)).Value
            : null;
        var subject = new SigningSubject.Document(algorithm, Hash256.Sha256(document), account)
        {
            PayeePath = asked.PayeePath is { } payee ? DerivationPath.Parse(payee).Value : null,
        };
        var call =
            asked.Asker == "client"
                ? new PerformCall(_client.Sign(_key, subject, asked.Path).ToBytes(), [], document)
                : Approved(asked, subject, document);

        // Approvers and screeners see the request, never its replacement.
        var read = SigningReader.Read(subject, path, document, _policy.Rules!.Book);
        var replaced = asked.Replacement is { } next ? SigningReader.Read(subject, path, BytesOf(next), _policy.Rules.Book) : read;
        var sheet = read.Then(one =>
            replaced.Then<ScreeningSheet>(other => ScreeningSheet.Of(_key, other with { Effects = one.Effects }, null))
        );
        if (sheet.Refusal is null && !_policy.Rules.Screeners.IsEmpty)
            call = call with { Approvals = [.. call.Approvals, .. VerdictsOn(sheet.Value.Hash(), asked.Verdict)] };
        if (
            !(await keys.SignAsync(call, replaced.Is(out var parts, out _) ? parts.Parts.Length : 1)).Is(
                out var signatures,
                out var refusal
            )
        )
            return refusal;

        var (shown, signed) = (read.Value, replaced.Value);
        return new Answer
        {
            Signatures =
            [
                .. signed.Parts.Zip(signatures, (part, made) => new Signature(part.Digest.ToString(), Hex.Encode(made.Signature.Span))),
            ],
            Transaction = (algorithm.Family() as SignOnlyFamily)?.Combine(call.Document.Span, signatures).Value.Text,
            Effects = [.. shown.Effects.Select(ShownEffect.Of)],
            Fee = shown.Fee.ToString(),
            Parties = sheet.Value.HasUnknownParty ? null : [.. sheet.Value.Parties],
        };
    }

    private Approval[] VerdictsOn(Hash256 sheet, string? verdict)
    {
        (var earlier, _lastSheet) = (_lastSheet, sheet);
        return verdict switch
        {
            "cleared" => [_screen.Judge(sheet, _grid.Now)],
            "refused" => [_screen.Judge(sheet, _grid.Now, clears: false)],
            "forged" => [_client.Judge(sheet, _grid.Now)],
            "reused" when earlier != sheet => [_screen.Judge(earlier, _grid.Now)],
            _ => [],
        };
    }

    // A script names an approval to ask under it again.
    private PerformCall Approved(Asked asked, SigningSubject.Document subject, byte[] document)
    {
        var call = _approvals.GetValueOrDefault(asked.Approval ?? "") ?? Approve(asked, subject, document);
        if (asked.Approval is { } name)
            _approvals[name] = call;
        if (asked.Replacement is null)
            return call;

        var next = BytesOf(asked.Replacement);
        var replacement = new ReplacementDocument(call.Request, call.Document, Hash256.Sha256(next));
        return call with { Request = replacement.ToBytes(), Document = next };
    }

    // The desk is administrator 1 alone, and the quorum the two others: each asker satisfies only the permits that are written for it.
    private PerformCall Approve(Asked asked, SigningSubject.Document subject, byte[] document)
    {
        UInt256? ceiling = UInt256.TryParse(asked.FeeCeiling ?? "", out var most) ? most : null;
        var request = RequestDocument.Of(
            _grid.Sign(_key, _policy, asked.HasKeepers ? new SigningSubject.EthereumTransaction(document) : subject, asked.Path) with
            {
                FeeCeiling = ceiling,
                Clusters = keys.Clusters,
                Keepers = asked.HasKeepers ? keys.Keepers : null,
            }
        );
        var admins = asked.Asker == "desk" ? _grid.Admins.Take(1) : _grid.Admins.Skip(1);
        return new PerformCall(request.Utf8, [.. admins.Select(admin => _grid.Approve(request, admin))], asked.HasKeepers ? [] : document);
    }

    private sealed record Question(NewKey? Create, Asked? Sign);

    private sealed record NewKey(
        string[] Tokens,
        string[] Lists,
        string[] Rules,
        string[] Algorithms,
        string[] Paths,
        string[] Accounts,
        string[]? Prices
    );

    private sealed record Asked(
        string Asker,
        string Algorithm,
        string Path,
        string Document,
        string? FeeCeiling,
        string? Replacement,
        string? PayeePath,
        string? Verdict,
        string? Approval,
        bool HasKeepers
    );

    private sealed record Signature(string Digest, string Bytes);

    private sealed record ShownEffect(string Kind, string? Asset, string? Amount, string? From, string? To, string Text)
    {
        public static ShownEffect Of(Effect effect) =>
            new(
                effect.Kind.ToString().ToLowerInvariant(),
                effect.Asset,
                effect.Amount?.ToString(),
                effect.Source,
                effect.Beneficiary ?? effect.RevokedFrom,
                effect.Text
            );
    }

    private sealed record Answer
    {
        public string? Refused { get; init; }

        public string[] Accounts { get; init; } = [];

        public Signature[] Signatures { get; init; } = [];

        public string? Transaction { get; init; }

        public ShownEffect[] Effects { get; init; } = [];

        public string? Fee { get; init; }

        public string[]? Parties { get; init; }
    }
}
