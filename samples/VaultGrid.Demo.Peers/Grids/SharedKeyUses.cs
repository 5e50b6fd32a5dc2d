using VaultGrid.Client.Secrets;

namespace VaultGrid.LocalGrid;

/// <summary>The status and the signatures of a shared key.</summary>
public static class SharedKeyUses
{
    extension(LocalSharedKeys keys)
    {
        /// <summary>A key as the grid tells of it.</summary>
        public async Task<SharedKeyStatus> StatusAsync(Hash256 key, CancellationToken cancellationToken) =>
            Steps.Done(await keys.Grid.Client.SharedKeys.GetAsync(key, cancellationToken), $"key {key}");

        /// <summary>The request for a signature under approvals.</summary>
        public RequestDocument SignRequest(VerifiedKey key, SigningSubject subject, DerivationPath path, string purpose)
        {
            ArgumentNullException.ThrowIfNull(key);
            return RequestDocument.Of(
                new SignRequest
                {
                    Id = LocalRequests.NewId(),
                    Cluster = key.Cluster,
                    Clusters = key.Clusters,
                    Policy = key.Policy.Hash(),
                    Revocations = keys.Grid.Requests.Revocations,
                    Expires = keys.Grid.Requests.Expires,
                    Purpose = purpose,
                    Key = key.Key,
                    Path = path,
                    Subject = subject,
                }
            );
        }

        /// <summary>Has a message signed by the local client's signed call, at the key itself.</summary>
        public async Task<MessageSignatureStatus> SignAsync(
            VerifiedKey key,
            ReadOnlyMemory<byte> message,
            CancellationToken cancellationToken
        ) => Steps.Done(await keys.TrySignAsync(key, message, cancellationToken), $"a signature of '{key.Birth.KeyId}'");

        /// <summary>The same where it may be refused.</summary>
        public Task<Outcome<MessageSignatureStatus>> TrySignAsync(
            VerifiedKey key,
            ReadOnlyMemory<byte> message,
            CancellationToken cancellationToken
        )
        {
            ArgumentNullException.ThrowIfNull(key);
            var algorithm = key.Birth.Kind.Algorithm()
                ?? throw new LocalGridException($"a key of kind '{key.Birth.Kind.Name()}' signs nothing");
            var subject = new SigningSubject.Message(algorithm, message, algorithm == SigningAlgorithm.Taproot ? TaprootTweak.None : null);
            return keys.Caller.SignAsync(key, new SignParameters(subject, DerivationPath.Master), cancellationToken);
        }
    }
}
