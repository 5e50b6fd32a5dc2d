using VaultGrid.Model.Rights;

namespace VaultGrid.LocalGrid;

/// <summary>Requests that bringing a grid up does not need.</summary>
public static class RequestExtensions
{
    extension(LocalRequests requests)
    {
        /// <summary>The request that several clusters import a key that was dealt to them.</summary>
        public RequestDocument Deal(KeyPolicy policy, Hash256 manifest, IReadOnlyList<ClusterId> clusters)
        {
            ArgumentNullException.ThrowIfNull(policy);
            ArgumentNullException.ThrowIfNull(clusters);
            return RequestDocument.Of(
                new DealKeyRequest
                {
                    Id = LocalRequests.NewId(),
                    Cluster = clusters[0],
                    Clusters = ClusterSet.Of(clusters.Select(cluster => cluster.Number)),
                    Policy = requests.Ceremony.AdminsPolicy.Hash(),
                    Revocations = requests.Revocations,
                    Expires = requests.Expires,
                    Purpose = $"new key {policy.KeyId} of several clusters",
                    KeyId = policy.KeyId,
                    Kind = KeyKind.ThresholdEcdsa,
                    Manifest = manifest,
                    FirstPolicy = policy.Hash(),
                }
            );
        }

        /// <summary>The request for one signature.</summary>
        public RequestDocument Sign(KeyStatus key, DerivationPath path, SigningSubject subject, string purpose)
        {
            ArgumentNullException.ThrowIfNull(key);
            return RequestDocument.Of(
                new SignRequest
                {
                    Id = LocalRequests.NewId(),
                    Cluster = key.Threshold?.Clusters[0] ?? key.Cluster,
                    Clusters = key.Threshold is { } shared ? ClusterSet.Of(shared.Clusters.Select(cluster => cluster.Number)) : null,
                    Policy = key.Policy,
                    Revocations = requests.Revocations,
                    Expires = requests.Expires,
                    Purpose = purpose,
                    Key = key.Key,
                    Path = path,
                    Subject = subject,
                }
            );
        }

        /// <summary>The same for a request that the grid has filed, ready to be handed in.</summary>
        public async Task<IReadOnlyList<RequestApproval>> ApproveFiledAsync(
            RequestId request,
            int count,
            CancellationToken cancellationToken
        )
        {
            var filed = Steps.Done(await requests.Grid.GetRequestAsync(request, cancellationToken), $"request {request}");
            return
            [
                .. requests
                    .Approve(RequestDocument.Parse(filed.Request!.Value.Span).Value, count)
                    .Select(approval => new RequestApproval(approval.Certificate, approval.Signature)),
            ];
        }

        /// <summary>Adds lines to the rights in force, each as it stands behind <c>grant</c>.</summary>
        public async Task GrantAsync(IEnumerable<string> grants, CancellationToken cancellationToken)
        {
            var inForce = Steps.Done(await requests.Grid.GetRightsAsync(cancellationToken), "the rights");
            var lines = GridRights.Parse(inForce.Document!.Value.Span).Value.Lines;
            var next = GridRights
                .Create(inForce.Number + 1, [.. lines, .. grants.Select(grant => RightsLine.Understand($"grant {grant}").Value)])
                .Value;
            var request = new ChangeRightsRequest
            {
                Id = LocalRequests.NewId(),
                Cluster = inForce.Cluster!.Value,
                Policy = requests.Ceremony.AdminsPolicy.Hash(),
                Revocations = requests.Revocations,
                Expires = requests.Expires,
                Purpose = "more rights",
                Rights = next.Hash(),
                Replaces = inForce.Rights,
            };
            _ = await requests.DoAsync(
                RequestDocument.Of(request),
                next.ToUtf8(),
                requests.Ceremony.AdminsPolicy.Quorum,
                cancellationToken
            );
        }
    }
}
