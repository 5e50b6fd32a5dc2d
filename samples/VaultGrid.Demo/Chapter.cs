namespace VaultGrid.Demo;

/// <summary>An act, and the one line that tells it in brief.</summary>
internal sealed record Scene(Func<Stage, Task> PlayAsync, string Summary);

/// <summary>One of the five systems that VaultGrid is made of.</summary>
/// <param name="Name">As <c>--only</c> takes it.</param>
/// <param name="Title">In the words of its source.</param>
/// <param name="Scenes">In their order.</param>
internal sealed record Chapter(string Name, string Title, params Scene[] Scenes)
{
    public static IReadOnlyList<Chapter> All { get; } =
    [
        new(
            "clusters",
            "Vault clusters",
            new Scene(ClusterKeyAct.PlayAsync, "each cluster makes a key in one enclave, and copies it to its other enclaves"),
            new Scene(RefusalAct.PlayAsync, "the enclaves refuse what lacks approvals, was changed, has expired, or comes from a stranger"),
            new Scene(SigningAct.PlayAsync, "they sign an approved transaction, and prove that every node has the key"),
            new Scene(FailureAct.PlayAsync, "a node dies, the others sign, and it catches up on its return"),
            new Scene(ThresholdAct.PlayAsync, "2 of 3 and 3 of 5 clusters sign with a dealt key, also while a cluster is dead")
        ),
        new(
            "domains",
            "Domains and Trusts",
            new Scene(
                TrustAct.PlayAsync,
                "3 of 5 operators choose a Trust's nodes, and 2 fail to slip one in; a Domain's file outlives a node's removal"
            )
        ),
        new(
            "hsm",
            "The virtual distributed HSM",
            new Scene(
                SharedKeyAct.PlayAsync,
                "DKG, Schnorr, BLS and DiSE work while a node lies; shares are refreshed, reshared and repaired"
            ),
            new Scene(SharedEcdsaAct.PlayAsync, "threshold ECDSA signs without a dead holder, names a cheating one, and pays an invoice")
        ),
        new(
            "remote",
            "Remote keys",
            new Scene(
                RemoteAct.PlayAsync,
                "a user's own key is made, used and destroyed on an isolated node; platforms carry it all sealed"
            )
        ),
        new(
            "dpk",
            "DPK",
            new Scene(DeviceAct.PlayAsync, "devices find each other's keys on a blockchain, and agree on a PSK for TLS; forgeries fail")
        ),
    ];
}
