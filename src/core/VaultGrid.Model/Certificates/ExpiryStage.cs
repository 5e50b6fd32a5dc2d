namespace VaultGrid.Model.Certificates;

/// <summary>How near something is to the end of its <see cref="ValidityPeriod"/>.</summary>
public enum ExpiryStage
{
    /// <summary>Nobody needs to be told yet.</summary>
    Later,

    /// <summary>Its notice has begun.</summary>
    Soon,

    /// <summary>The last quarter of its notice has begun.</summary>
    Urgent,

    /// <summary>It no longer counts.</summary>
    Expired,
}
