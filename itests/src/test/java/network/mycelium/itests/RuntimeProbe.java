package network.mycelium.itests;

import java.awt.GraphicsEnvironment;
import java.awt.image.BufferedImage;
import java.beans.Introspector;
import java.io.ByteArrayOutputStream;
import java.net.http.HttpClient;
import java.nio.charset.Charset;
import java.nio.file.spi.FileSystemProvider;
import java.text.NumberFormat;
import java.time.Month;
import java.time.ZoneId;
import java.time.format.TextStyle;
import java.util.Locale;
import javax.imageio.ImageIO;
import javax.script.ScriptEngineManager;
import javax.sql.rowset.RowSetProvider;

/// Uses the parts of Java that libraries commonly use, and prints the results. [RuntimeModulesIT] runs it.
final class RuntimeProbe {
    private RuntimeProbe() {}

    public static void main(String[] args) throws Exception {
        for (String tag : new String[] {"de-DE", "de-CH", "fi-FI", "pt-BR", "th-TH", "sw-KE"}) {
            Locale locale = Locale.forLanguageTag(tag);
            System.out.println(tag + " " + String.format(locale, "%,.2f", 1234.5));
            System.out.println(NumberFormat.getCurrencyInstance(locale).format(1234.5));
            System.out.println(Month.MARCH.getDisplayName(TextStyle.FULL, locale));
        }
        System.out.println(Locale.FRANCE.getDisplayCountry(Locale.GERMANY));
        System.out.println(ZoneId.of("Europe/Berlin").getDisplayName(TextStyle.FULL, Locale.GERMANY));
        System.out.println(ZoneId.of("Europe/Berlin").getDisplayName(TextStyle.FULL, Locale.of("fi")));
        System.out.println(Charset.forName("IBM037"));
        System.out.println(Introspector.getBeanInfo(Locale.class).getPropertyDescriptors().length);
        System.out.println(new ScriptEngineManager().getEngineFactories());
        System.out.println(Class.forName("sun.misc.Unsafe"));
        System.out.println(FileSystemProvider.installedProviders().stream()
                .anyMatch(provider -> provider.getScheme().equals("jar")));
        try (var rows = RowSetProvider.newFactory().createCachedRowSet();
                var client = HttpClient.newHttpClient()) {
            System.out.println(rows.size() + " " + client.version());
        }
        var image = new BufferedImage(8, 8, BufferedImage.TYPE_INT_RGB);
        image.createGraphics().fillOval(0, 0, 8, 8);
        System.out.println(ImageIO.write(image, "jpeg", new ByteArrayOutputStream()));
        System.out.println(GraphicsEnvironment.isHeadless());
    }
}
