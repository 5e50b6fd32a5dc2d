using System.ComponentModel.DataAnnotations;

namespace VaultGrid.Relay;

/// <summary>A way in for a browser on the relay's own machine, with a token in place of a certificate.</summary>
public sealed class LocalConsole
{
    /// <summary>The port on localhost, without TLS, whatever <see cref="RelayOptions.Listen"/> says.</summary>
    [Range(1, 65535)]
    public int Port { get; set; }

    /// <summary>The name of the client whose rights the token's holder has.</summary>
    [Required(AllowEmptyStrings = false)]
    public string Client { get; set; } = "";

    /// <summary>The file of the token: at least 32 random letters and digits. Read at start.</summary>
    [Required(AllowEmptyStrings = false)]
    public string TokenFile { get; set; } = "";
}
