package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.json.JSONObject;

/// The dashboard in a browser, as somebody uses it: what is clicked or filled in is waited for.
record DashboardPage(Browser browser) {
    /// The page draws anew whenever something changes, so what is clicked is looked for and clicked in one moment.
    private static final String CLICK = """
            (() => {
              const [within, row, text] = %s;
              const one = [...document.querySelectorAll(within)]
                .filter((part) => !row || part.cells?.[0]?.textContent === row)
                .flatMap((part) => [...part.querySelectorAll('button')])
                .find((button) => button.textContent === text && !button.disabled && button.checkVisibility());
              one?.click();
              return Boolean(one);
            })()""";

    private static final String FILL = """
            (() => {
              const [name, value] = %s;
              const field = document.querySelector(`dialog[open] [name="${name}"]`);
              field.value = value;
              field.dispatchEvent(new Event('input', { bubbles: true }));
            })()""";

    /// Whether the node is being asked what the dialog's action would do.
    private static final String PLANS = "document.querySelector('dialog[open] [type=submit]').disabled";

    private static final String FOOTER = "dialog[open] footer";

    private static String filled(String script, String... words) {
        return script.formatted(new org.json.JSONArray(words));
    }

    /// @return whether there is such a button now
    private boolean isClicked(String within, String row, String text) throws Exception {
        return Boolean.TRUE.equals(browser.value(filled(CLICK, within, row, text)));
    }

    private void click(String within, String row, String text) {
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(isClicked(within, row, text))
                        .as("%s %s %s in %s", within, row, text, browser.text())
                        .isTrue());
    }

    /// Clicks a button within what a selector finds.
    void click(String within, String text) {
        click(within, "", text);
    }

    /// Clicks a button in the row of a section's table that begins with a name.
    void clickRow(String section, String name, String text) {
        click("#%s tbody tr".formatted(section), name, text);
    }

    /// Answers the dialog that is open: fills it in, reads its plan, and has it done.
    ///
    /// @param verb on the button that does it
    /// @param plan what is to be read before
    void confirm(Map<String, String> fields, String verb, String... plan) {
        // The plan is for those who are heard just now, so it is asked for until they are who is expected.
        await().atMost(SOON).untilAsserted(() -> {
            if (!browser.text().contains(plan[0]) && !Boolean.TRUE.equals(browser.value(PLANS))) {
                for (Map.Entry<String, String> field : fields.entrySet()) {
                    browser.value(filled(FILL, field.getKey(), field.getValue()));
                }
                isClicked(FOOTER, "", "Preview");
            }
            assertThat(browser.text()).contains(plan);
        });
        // What is refused for the moment can be tried again: the button stays.
        await().atMost(SOON.multipliedBy(2)).untilAsserted(() -> {
            isClicked(FOOTER, "", verb);
            assertThat(isClicked(FOOTER, "", "Close")).as(browser.text()).isTrue();
        });
    }

    /// Chooses a member in the table.
    void choose(String member) {
        String click =
                "[...document.querySelectorAll('#members tbody tr')].find((row) => row.cells[0].textContent === %s)?.click()"
                        .formatted(JSONObject.quote(member));
        await().atMost(SOON).until(() -> {
            browser.value(click);
            return browser.text().contains("Promote…");
        });
    }

    /// Follows the link with this text in a section.
    void follow(String section, String text) {
        String click = """
                (() => {
                  const [within, text] = %s;
                  const link = [...document.querySelectorAll(`#${within} a`)].find((one) => one.textContent === text);
                  link?.click();
                  return Boolean(link);
                })()""";
        browser.awaitValue(filled(click, section, text), true);
    }

    /// Waits until a section has this many charts with a measured CPU use and a memory use.
    void awaitUsage(String section, int count) {
        String measured = """
                [...document.querySelectorAll('#%s article')]
                  .filter((one) => /CPU [\\d.]+ %%.*Memory [\\d.]+ [KMG]iB/.test(one.textContent)).length""";
        browser.awaitValue(measured.formatted(section), count);
    }

    void back() throws Exception {
        browser.value("location.hash = ''");
        browser.awaitValue("document.querySelector('#members').checkVisibility()", true);
    }

    /// The words in table cells that are split across lines.
    String brokenWords() throws Exception {
        return browser.value("""
                [...document.querySelectorAll('td, td *')].flatMap((cell) => [...cell.childNodes])
                  .filter((node) => node.nodeType === Node.TEXT_NODE)
                  .flatMap((node) => [...node.data.matchAll(/\\w+/g)].filter((word) => {
                    const range = new Range();
                    range.setStart(node, word.index);
                    range.setEnd(node, word.index + word[0].length);
                    return new Set([...range.getClientRects()].map((box) => box.top)).size > 1;
                  })).join(' ')""").toString();
    }

    /// Saves what a button offers as a file.
    ///
    /// @param folder where the browser puts it
    /// @return what is in it
    String save(String section, String button, Path folder, String file) throws Exception {
        click("#" + section, button);
        Path saved = folder.resolve(file);
        await().atMost(SOON).until(() -> Files.exists(saved) && Files.size(saved) > 0);
        return Files.readString(saved);
    }
}
