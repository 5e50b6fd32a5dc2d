using QRCoder;

namespace VaultGrid.Channels;

/// <summary>Lines as pictures: QR codes (ISO/IEC 18004), which any reader of QR codes turns into the lines again.</summary>
public static class QrPicture
{
    private const int PixelsPerModule = 6;

    // Version 21 with error correction M. Longer lines get L: a camera misses finer modules sooner than a screen gets stains.
    private const int LongestSturdy = 1035;

    // A camera that takes 30 pictures a second has a dozen tries at each.
    private static readonly TimeSpan FrameTime = TimeSpan.FromMilliseconds(400);

    /// <summary>One line as a PNG file.</summary>
    public static byte[] Png(string line)
    {
        ArgumentNullException.ThrowIfNull(line);
        using var code = Code(line);
        using var picture = new PngByteQRCode(code);
        return picture.GetGraphic(PixelsPerModule);
    }

    /// <summary>One line or more as a GIF file that shows them in turn, for ever.</summary>
    public static byte[] Gif(IEnumerable<string> lines)
    {
        var codes = lines
            .Select(line =>
            {
                using var code = Code(line);
                return code.ModuleMatrix;
            })
            .ToList();
        var side = codes.Max(modules => modules.Count);
        return MovingPicture.Gif(side * PixelsPerModule, codes.Count, FrameTime, (frame, x, y) =>
        {
            var modules = codes[frame];
            var margin = (side - modules.Count) / 2;

            // The outermost modules are the quiet zone, which goes on around a smaller code.
            int Module(int pixel) => Math.Clamp((pixel / PixelsPerModule) - margin, 0, modules.Count - 1);
            return modules[Module(y)][Module(x)];
        });
    }

    private static QRCodeData Code(string line) =>
        QRCodeGenerator.GenerateQrCode(line, line.Length <= LongestSturdy ? QRCodeGenerator.ECCLevel.M : QRCodeGenerator.ECCLevel.L);
}
