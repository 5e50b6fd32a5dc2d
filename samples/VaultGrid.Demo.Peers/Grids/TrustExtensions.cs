using System.Security.Cryptography;
using VaultGrid.Model.Certificates;

namespace VaultGrid.LocalGrid;

/// <summary>Trusts that operators sign, and their Domains.</summary>
public static class TrustExtensions
{
    extension(LocalTrusts trusts)
    {
        /// <summary>The id of a new Domain.</summary>
        public static DomainId NewDomain() => DomainId.FromRandom(RandomNumberGenerator.GetBytes(16));

        /// <summary>Files a Trust with the signatures of some operators.</summary>
        public async Task<TrustStatus> FileAsync(TrustBody body, IEnumerable<LocalOperator> signers, CancellationToken cancellationToken)
        {
            ArgumentNullException.ThrowIfNull(signers);
            var trust = Trust.Of(body);
            foreach (var signer in signers)
                trust = Steps.Done(trust.With(signer.Sign(body)), "a signature");
            return Steps.Done(
                await trusts.Grid.FileTrustAsync(new TrustSubmission(trust.ToBytes()), cancellationToken),
                "filing the Trust"
            );
        }

        /// <summary>Files, signs and has it sealed.</summary>
        /// <exception cref="LocalGridException">It was refused.</exception>
        public async Task<Trust> MakeAsync(TrustBody body, IEnumerable<LocalOperator> signers, CancellationToken cancellationToken)
        {
            ArgumentNullException.ThrowIfNull(body);
            _ = await trusts.FileAsync(body, signers, cancellationToken);
            var status = Steps.Done(
                await trusts.Grid.SealTrustAsync(body.Hash, new TrustSealing(), cancellationToken),
                $"sealing Trust {body.Number}"
            );
            return Steps.Done(Trust.Parse((status.Document ?? default).Span, new CertificateCache()), $"Trust {body.Number}");
        }
    }
}
