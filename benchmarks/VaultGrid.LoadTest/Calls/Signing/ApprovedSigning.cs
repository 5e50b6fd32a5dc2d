using System.Text;
using System.Threading.Channels;
using VaultGrid.Ceremony.Approvals;
using VaultGrid.Ceremony.Keys;
using VaultGrid.Model.Certificates;

namespace VaultGrid.LoadTest;

/// <summary>Signatures under administrators' approvals. Requests are written and approved ahead of their calls.</summary>
internal sealed class ApprovedSigning : ISigning, IAsyncDisposable
{
    private const int Prepared = 512;

    private static readonly TimeSpan Life = TimeSpan.FromHours(2);

    private readonly Channel<Func<Task<Failure?>>> _calls = Channel.CreateBounded<Func<Task<Failure?>>>(Prepared);
    private readonly List<(RoleCertificate Certificate, SigningKey Key)> _admins;
    private readonly IVaultGrid _grid;
    private readonly KeyStatus _key;
    private readonly ulong _revocations;
    private readonly Task _preparing;

    public ApprovedSigning(LoadTarget target, KeyStatus key, SigningSubjects subjects)
    {
        var (client, now) = (target.Client, TimeProvider.System.GetUtcNow());
        var passphraseFile = client.PassphraseFile ?? throw new UsageException("--admin needs --passphrase-file");
        using var passphrase = SecretBytes.Take(Encoding.UTF8.GetBytes(File.ReadAllText(passphraseFile).TrimEnd('\n')));
        var authorities = KnownAuthorities.FromFile(client.AuthoritiesFile!, now).OrEnd("the CA bundle").Current;
        _revocations = authorities.ListNumber(CertificateRole.AdminCa, null, now)
            ?? throw new LoadException("the CA bundle has no revocation list of the Admin CA");
        (_grid, _key) = (target.Grid, key);
        _admins = [.. target.Settings.Admins.Select(admin => Open(admin.Certificate, admin.Key, passphrase))];
        _calls.Writer.TryWrite(Prepare(subjects.Next()));
        _preparing = Task.Run(async () =>
        {
            while (await _calls.Writer.WaitToWriteAsync())
                _calls.Writer.TryWrite(Prepare(subjects.Next()));
        });
    }

    public async ValueTask<Func<Task<Failure?>>?> NextAsync(CancellationToken stop)
    {
        try
        {
            return await _calls.Reader.ReadAsync(stop);
        }
        catch (OperationCanceledException)
        {
            return null;
        }
    }

    public async ValueTask DisposeAsync()
    {
        _calls.Writer.Complete();
        await _preparing;
        _admins.ForEach(admin => admin.Key.Dispose());
    }

    private static (RoleCertificate, SigningKey) Open(string certificate, string key, SecretBytes passphrase)
    {
        var chain = AuthorityBundle.ParsePem(File.ReadAllText(certificate)).OrEnd(certificate);
        return (RoleCertificate.Parse(chain.Certificates[0].Span).OrEnd(certificate), SigningKeyFile.Read(key, passphrase).OrEnd(key));
    }

    private Func<Task<Failure?>> Prepare(SignInput input)
    {
        var request = RequestDocument.Of(
            new SignRequest
            {
                Id = LocalRequests.NewId(),
                Cluster = _key.Cluster,
                Policy = _key.Policy,
                Revocations = _revocations,
                Expires = DateTimeOffset.FromUnixTimeSeconds(TimeProvider.System.GetUtcNow().ToUnixTimeSeconds()) + Life,
                Purpose = "load test",
                Key = _key.Key,
                Path = input.Path,
                Subject =
                    input.Algorithm == SigningAlgorithm.EthereumTransaction
                        ? new SigningSubject.EthereumTransaction(input.Data)
                        : new SigningSubject.Digest(new Hash256(input.Data.Span)),
            }
        );
        RequestApproval[] approvals =
        [
            .. from admin in _admins
            let approval = Approver.Approve(request, admin.Certificate, admin.Key).OrEnd("an approval")
            select new RequestApproval(approval.Certificate, approval.Signature),
        ];
        return () =>
            Failure.OfAsync(_grid.ExecuteApprovedAsync(new RequestSubmission(request.Utf8, null), approvals, CancellationToken.None));
    }
}
