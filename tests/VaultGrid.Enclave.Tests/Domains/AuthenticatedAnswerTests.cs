namespace VaultGrid.Enclave.Tests;

/// <summary>A caller tells an HSM's answer from what its carriers could write.</summary>
public sealed class AuthenticatedAnswerTests : IAsyncLifetime
{
    private readonly DomainGrid _grid = new();
    private Domain _domain = null!;
    private FileHeader _header = null!;
    private byte[] _fileKey = null!;
    private ClientCall _call = null!;
    private byte[] _answer = null!;

    public async ValueTask InitializeAsync()
    {
        await _grid.StartAsync();
        _domain = await _grid.CreateAsync(1, await _grid.FirstAsync(1, 2));
        (_header, _fileKey) = await _grid.EncryptAsync(1, _domain);
        _call = NewCall();
        _answer = (await _grid[1].AskAsync(_call.Use(_domain))).Result.ToArray();
    }

    [Fact]
    public void Answer_of_an_HSM_opens()
    {
        using var opened = Open(_answer).Value;

        var bytes = new byte[opened.Length];
        opened.CopyTo(bytes);
        Assert.Equal(_fileKey, bytes);
    }

    [Fact]
    public void Changed_or_cut_answer_is_refused() => Assert.All(Enumerable.Range(0, _answer.Length), at =>
        {
            AssertForged(Open([.. _answer[..at], (byte)(_answer[at] ^ 1), .. _answer[(at + 1)..]]));
            AssertForged(Open(_answer[..at]));
        });

    [Fact]
    public void Answer_holds_for_one_call_and_one_master_key()
    {
        var (body, trust, now) = (_call.Signed.Body, _domain.Trust.Body, _grid.Time.GetUtcNow());

        AssertForged(AuthenticatedAnswer.Open(_answer, _call.AnswerKey, NewCall().Signed.Body.Span, 1, trust, now));
        AssertForged(AuthenticatedAnswer.Open(_answer, _call.AnswerKey, body.Span, 2, trust, now));
    }

    [Fact]
    public void Answer_under_the_carriers_own_session_key_is_refused()
    {
        var reader = new WireReader(_answer);
        var (statement, signature) = (reader.Bytes(1024).ToArray(), reader.Bytes(1024).ToArray());
        using var own = P256AgreementKey.Generate();
        using var chosen = SecretBytes.Random(32);
        var forged = AuthenticatedAnswer.Seal(own, _call.AnswerKey.PublicKey, _call.Signed.Body.Span, 1, chosen);
        var restated = SessionKeyStatement.Parse(statement, signature).Value with { PublicKey = own.PublicKey.Bytes.ToArray() };

        AssertForged(Open(new AuthenticatedAnswer(statement, signature, forged).ToBytes()));
        AssertForged(Open(new AuthenticatedAnswer(restated.ToBytes(), signature, forged).ToBytes()));
    }

    [Fact]
    public async Task Answer_of_an_enclave_outside_the_Trust_is_refused()
    {
        var others = await _grid.BodyAsync(null, [2, 3]);

        AssertForged(AuthenticatedAnswer.Open(_answer, _call.AnswerKey, _call.Signed.Body.Span, 1, others, _grid.Time.GetUtcNow()));
    }

    [Fact]
    public void Key_is_derived_as_the_format_says()
    {
        var reader = new WireReader(_answer);
        var session = SessionKeyStatement.Parse(reader.Bytes(1024), reader.Bytes(1024).ToArray()).Value;
        using var shared = _call.AnswerKey.Agree(P256PublicKey.Parse(session.PublicKey.Span).Value);
        byte[] info = [.. "VaultGrid/v1/domain-answer\0"u8, .. Hash256.Of("call", _call.Signed.Body.Span).AsSpan(), 0, 0, 0, 1];
        using var key = HkdfSha256.Derive(shared, [], info, 32);

        using var opened = Aes256Gcm.Open(key, reader.Bytes(1024), []).Value;

        Assert.True(reader.AtEnd);
        Assert.Equal(_fileKey.Length, opened.Length);
    }

    [Fact]
    public void Authenticated_forms_differ_from_the_others_by_their_number_alone()
    {
        var encrypt = new DomainParameters.Encrypt(default, new byte[50], default, new byte[125]);
        var file = new DomainParameters.DecryptFile(default, new byte[150]);
        var data = new DomainParameters.DecryptData(default, 1, new byte[384]);
        (DomainParameters Plain, DomainParameters Authenticated, byte Form)[] forms =
        [
            (encrypt, encrypt with { Authenticated = true }, 11),
            (file, file with { Authenticated = true }, 12),
            (data, data with { Authenticated = true }, 13),
        ];

        foreach (var (plain, authenticated, form) in forms)
        {
            byte[] frozen = [1, form, .. plain.ToBytes()[2..]];
            Assert.Equal(frozen, authenticated.ToBytes());
            Assert.Equal(frozen, DomainParameters.Parse(frozen).Value.ToBytes());
        }
    }

    public ValueTask DisposeAsync()
    {
        _grid.Dispose();
        return ValueTask.CompletedTask;
    }

    private static void AssertForged(Outcome<SecretBytes> opened) => Assert.Equal(RefusalCode.EnclaveFault, opened.Refusal?.Code);

    private ClientCall NewCall() => _grid.Call(new DomainParameters.DecryptFile(_domain.Keys.Hash, _header.Bytes) { Authenticated = true });

    private Outcome<SecretBytes> Open(byte[] answer) =>
        AuthenticatedAnswer.Open(answer, _call.AnswerKey, _call.Signed.Body.Span, 1, _domain.Trust.Body, _grid.Time.GetUtcNow());
}
