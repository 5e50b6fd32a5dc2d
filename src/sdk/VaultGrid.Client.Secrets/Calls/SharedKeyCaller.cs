using System.Text;
using VaultGrid.Model.Certificates;
using VaultGrid.Protocols;
using VaultGrid.Protocols.Dise;

namespace VaultGrid.Client.Secrets;

/// <summary>
/// Uses shared keys under one client's certificate, where their policies permit it. Believes nobody: keys are verified by their holders'
/// signatures, signatures under the key that was asked for, evaluations by their proofs. A client with several addresses goes
/// to the next site where one fails that. Safe from any thread.
/// </summary>
/// <param name="grid">The grid.</param>
/// <param name="identity">Who calls; its certificate signs.</param>
/// <param name="authorities">What holders' certificates are verified by.</param>
/// <param name="time">The clock.</param>
public sealed class SharedKeyCaller(ISharedKeyGrid grid, TlsIdentity identity, KnownAuthorities authorities, TimeProvider time)
{
    private const int Tries = 3;

    private readonly GridSites _sites = GridSites.Of(grid);

    /// <summary>Asks for a key's evidence and verifies it.</summary>
    /// <param name="key">The hash of its creation record.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    public Task<Outcome<VerifiedKey>> VerifyAsync(Hash256 key, CancellationToken cancellationToken) =>
        AgreedAsync(
            async cancel =>
                (await grid.GetEvidenceAsync(key, cancel).ConfigureAwait(false)).Then(evidence =>
                    VerifiedKey.Verify(key, evidence, authorities.Current, time.GetUtcNow())
                ),
            cancellationToken
        );

    /// <summary>Has a message signed, and verifies the signature under the account or output that was asked for.</summary>
    /// <returns>The signature; <c>enclave.fault</c> for one that does not verify, and what the grid refuses.</returns>
    public async Task<Outcome<MessageSignatureStatus>> SignAsync(
        VerifiedKey key,
        SignParameters parameters,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(key);
        ArgumentNullException.ThrowIfNull(parameters);
        if (!key.PublicKeyOf(parameters.Path, parameters.Subject.Tweak).Is(out var account, out var refusal))
            return refusal;
        var awaited = new AwaitedSignature(parameters.Subject.Algorithm, account, parameters.Subject.Bytes);
        return await CallAgain.AskAsync(time, CallOnceAsync, cancellationToken).ConfigureAwait(false);

        // Every site gets the same call, so that holders see a repetition and no second use.
        Task<Outcome<MessageSignatureStatus>> CallOnceAsync()
        {
            using var pen = new CallPen(identity, key, isAnswerSecret: false);
            var call = pen.Sign(SignParameters.Action, parameters.ToBytes(), time.GetUtcNow());
            return _sites.AnyAsync(
                async cancel => (await grid.SignAsync(key.Key, call, cancel).ConfigureAwait(false)).Then(Verify),
                cancellationToken
            );
        }

        Outcome<MessageSignatureStatus> Verify(MessageSignatureStatus signed) =>
            PublicBytes.Equal(account, signed.PublicKey.Span) && awaited.Accepts(signed.Signature.Span)
                ? signed
                : new Refusal(RefusalCode.EnclaveFault, "what came is no signature of this key over this message");
    }

    /// <summary>Encrypts a message of at most <see cref="DiseCiphertext.MaximumMessage"/> bytes under this client's identity.</summary>
    public async Task<Outcome<Evaluated<byte[]>>> EncryptAsync(VerifiedKey key, SecretBytes message, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(key);
        return CheckEncrypts(key)
            ?? await _sites.AnyAsync(cancel => EncryptAtSiteAsync(key, message, cancel), cancellationToken).ConfigureAwait(false);
    }

    /// <summary>Decrypts what some client encrypted under the key.</summary>
    /// <returns>The message, which the caller disposes of; <c>input.malformed</c> for a ciphertext that was changed.</returns>
    public async Task<Outcome<Evaluated<SecretBytes>>> DecryptAsync(
        VerifiedKey key,
        ReadOnlyMemory<byte> ciphertext,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(key);
        if (CheckEncrypts(key) is { } wrong)
            return wrong;
        if (!DiseCiphertext.Parse(ciphertext.Span).Is(out var parsed, out var refusal))
            return refusal;
        var opened = await _sites.AnyAsync(cancel => DecryptAtSiteAsync(key, parsed, cancel), cancellationToken).ConfigureAwait(false);
        return opened.Then<Evaluated<SecretBytes>>(plain => new Evaluated<SecretBytes>(plain.Message, plain.Blamed));
    }

    /// <summary>Reads a key at all sites: one alone could give the last version for some minutes, and any policy.</summary>
    internal Task<Outcome<VerifiedKey>> AgreedAsync(
        Func<CancellationToken, Task<Outcome<VerifiedKey>>> read,
        CancellationToken cancellationToken
    ) => _sites.AgreedAsync(read, key => (key.Certified.Version.Hash(), key.Policy.Hash()), cancellationToken);

    private static Refusal? CheckEncrypts(VerifiedKey key) =>
        key.Birth.Kind.Operations().HasFlag(KeyOperations.Encrypt)
            ? null
            : new Refusal(RefusalCode.InputUnsupported, $"a key of kind '{key.Birth.Kind.Name()}' encrypts nothing");

    private static Refusal Missing(ProtocolFault fault) =>
        fault is ProtocolFault.Refused { Refusal: var refusal }
            ? refusal
            : new Refusal(RefusalCode.GridUnavailable, "too few holders gave a good evaluation");

    private async Task<Outcome<Evaluated<byte[]>>> EncryptAtSiteAsync(
        VerifiedKey key,
        SecretBytes message,
        CancellationToken cancellationToken
    )
    {
        var who = Encoding.UTF8.GetBytes(identity.Certificate.Identity.Uri);
        if (!DiseEncryption.Start(key.Shared, who, message).Is(out var encryption, out var refusal))
            return refusal;
        using (encryption)
        {
            if (
                !(await CollectAsync(key, KeyCallRules.Encrypt, encryption.Combiner, cancellationToken).ConfigureAwait(false)).Is(
                    out var blamed,
                    out refusal
                )
            )
                return refusal;
            return encryption.Finish().Is(out var ciphertext, out var fault)
                ? new Evaluated<byte[]>(ciphertext.ToBytes(), blamed)
                : Missing(fault);
        }
    }

    private async Task<Outcome<Plaintext>> DecryptAtSiteAsync(VerifiedKey key, DiseCiphertext parsed, CancellationToken cancellationToken)
    {
        using var decryption = new DiseDecryption(key.Shared, parsed);
        if (
            !(await CollectAsync(key, KeyCallRules.Decrypt, decryption.Combiner, cancellationToken).ConfigureAwait(false)).Is(
                out var blamed,
                out var refusal
            )
        )
            return refusal;
        return decryption.Finish().Is(out var message, out var fault) ? new Plaintext(message, blamed) : Missing(fault);
    }

    // Bad evaluations name their holder; others are asked with a fresh call, since a holder answers a call once.
    private async Task<Outcome<IReadOnlyList<Blame>>> CollectAsync(
        VerifiedKey key,
        string action,
        DiseCombiner combiner,
        CancellationToken cancellationToken
    )
    {
        var (version, blamed, asked) = (key.Certified.Version, new List<Blame>(), new List<NodeId>());
        var good = 0;
        for (var attempt = 0; attempt < Tries && good <= version.Faulty; attempt++)
        {
            using var pen = new CallPen(identity, key, isAnswerSecret: true);
            var call = pen.Sign(action, combiner.Input.ToBytes(), time.GetUtcNow()) with { Besides = asked.Count == 0 ? null : [.. asked] };
            if (!(await grid.EvaluateAsync(key.Key, call, cancellationToken).ConfigureAwait(false)).Is(out var answers, out var refusal))
            {
                if (!CallAgain.Helps(refusal.Code) || attempt + 1 == Tries)
                    return refusal;
                await CallAgain.PauseAsync(time, cancellationToken).ConfigureAwait(false);
                continue;
            }

            // Asking again doesn't help, here or at a silent site: the caller must read the key anew.
            if (_sites.AreSeveral && answers.Evaluations.Count(evaluation => evaluation.Version != version.Hash()) > version.Faulty)
                return new Refusal(RefusalCode.StateConflict, $"the holders have another version of the key than number {version.Number}");

            blamed.AddRange(answers.Blamed.Where(blame => blamed.TrueForAll(known => known.Node != blame.Node)));

            // To open one and check its proof takes as long as to make it: side by side, as they were made.
            var taken = new bool[answers.Evaluations.Count];
            Parallel.For(0, taken.Length, at => taken[at] = Take(pen, key, answers.Evaluations[at], combiner));
            foreach (var (evaluation, isGood) in answers.Evaluations.Zip(taken))
            {
                asked.Add(evaluation.Node);
                if (isGood)
                    good++;
                else
                    blamed.Add(new Blame(evaluation.Node, "evaluation", [], false));
            }
        }

        return good > version.Faulty
            ? blamed
            : new Refusal(RefusalCode.GridUnavailable, $"{good} holders gave good evaluations, and {version.Faulty + 1} are needed");
    }

    private static bool Take(CallPen pen, VerifiedKey key, KeyEvaluation evaluation, DiseCombiner combiner)
    {
        var version = key.Certified.Version;
        if (
            evaluation.Version != version.Hash()
            || evaluation.Share < 1
            || evaluation.Share > version.Holders.Count
            || version.Holders[evaluation.Share - 1].Node != evaluation.Node
        )
            return false;
        return pen.Open(evaluation) is { } opened
            && DiseEvaluation.From(opened).Is(out var read, out _)
            && read.Party.Value == evaluation.Share
            && combiner.Add(read).Is(out _, out _);
    }

    // Disposable, so that the one that a slower site brings is wiped.
    private sealed record Plaintext(SecretBytes Message, IReadOnlyList<Blame> Blamed) : IDisposable
    {
        public void Dispose() => Message.Dispose();
    }
}

/// <summary>What came of evaluations, and who was no help.</summary>
/// <param name="Value">The value.</param>
/// <param name="Blamed">Holders that did not answer, or whose proofs do not hold.</param>
public sealed record Evaluated<T>(T Value, IReadOnlyList<Blame> Blamed);
