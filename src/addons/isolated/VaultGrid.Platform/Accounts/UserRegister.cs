namespace VaultGrid.Platform;

/// <summary>Who may use the platform. This gives no say over any key: which devices approve is decided at the nodes.</summary>
internal sealed class UserRegister(Database database, PublicIdentity platform, TimeProvider time)
{
    private const int DeviceLimit = 2 * DeviceSet.Limit;

    // Each new device can open an account at a node, which has room for only so many and never forgets one.
    private const int AdmissionLimit = 2 * DeviceLimit;

    public string? UserOf(Hash256 device) =>
        database.Rows("SELECT user FROM devices WHERE id = $1", row => row.GetString(0), device.ToString()).FirstOrDefault();

    public void Add(string user) =>
        database.Transact(isFlushed: true, () => database.Run("INSERT OR IGNORE INTO users (name) VALUES ($1)", user));

    public Outcome<Done> Enrol(Hash256 device, Invitation invitation)
    {
        var now = time.GetUtcNow();
        if (!platform.Verifies(invitation.Statement, invitation.Signature))
            return new Refusal(RefusalCode.CallInvalid, "this platform did not sign the invitation");
        if (invitation.Expires <= now)
            return new Refusal(RefusalCode.CallExpired, "the invitation has expired: ask the platform's operator for a new one");
        return database.Transact<Outcome<Done>>(isFlushed: true, () =>
        {
            database.Run("DELETE FROM invitations WHERE expires < $1", now.ToUnixTimeSeconds());
            var isUnused =
                database.Run(
                    "INSERT OR IGNORE INTO invitations VALUES ($1, $2)",
                    invitation.Serial.ToString(),
                    invitation.Expires.ToUnixTimeSeconds()
                ) == 1;

            // The device speaks for itself here, which counts more than another user's claim to it.
            if (isUnused)
                database.Run("INSERT OR REPLACE INTO devices VALUES ($1, $2)", device.ToString(), invitation.User);
            return UserOf(device) == invitation.User
                ? default(Done)
                : new Refusal(RefusalCode.CallReplayed, "the invitation was used already: ask the platform's operator for a new one");
        });
    }

    public Outcome<Done> Admit(string user, Hash256 device, bool isAdmitted) => database.Transact<Outcome<Done>>(isFlushed: true, () =>
        {
            if (
                isAdmitted
                && database.Number("SELECT count(*) FROM devices WHERE user = $1 AND id <> $2", user, device.ToString()) >= DeviceLimit
            )
                return new Refusal(RefusalCode.CallerRefused, $"a user has at most {DeviceLimit} devices at a platform");
            if (isAdmitted && UserOf(device) is null)
            {
                if (
                    database.Number("SELECT count(*) FROM admissions WHERE user = $1 AND device <> $2", user, device.ToString())
                    >= AdmissionLimit
                )
                    return new Refusal(
                        RefusalCode.CallerRefused,
                        $"you have let {AdmissionLimit} devices in here: further ones need an invitation of the platform's operator"
                    );
                database.Run("INSERT OR IGNORE INTO admissions VALUES ($1, $2)", user, device.ToString());
            }

            database.Run(
                isAdmitted ? "INSERT OR IGNORE INTO devices VALUES ($1, $2)" : "DELETE FROM devices WHERE id = $1 AND user = $2",
                device.ToString(),
                user
            );
            return default(Done);
        });
}
