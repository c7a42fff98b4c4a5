import Foundation
import Testing

@testable import Commands
@testable import Documents
@testable import ReportTests

@Suite("Reports in a browser", .needsBrowser, .needsGnuplot, .serialized)
struct BrowserTests {
    /// Runs in a copy of the page that allows it. It finds texts that are clipped by a drawing or overlap, and texts
    /// with too little contrast to the background.
    private static let inspection = """
        <script>
        const found = [];
        document.querySelectorAll('details').forEach(details => { details.open = true; });
        const shade = c => { const p = c.match(/[\\d.]+/g).slice(0, 3).map(x => { const s = x / 255;
          return s <= 0.04045 ? s / 12.92 : Math.pow((s + 0.055) / 1.055, 2.4); });
          return 0.2126 * p[0] + 0.7152 * p[1] + 0.0722 * p[2]; };
        const ground = shade(getComputedStyle(document.body).backgroundColor);
        document.querySelectorAll('svg').forEach(svg => {
          const frame = svg.getBoundingClientRect();
          const boxes = [];
          svg.querySelectorAll('text').forEach(t => {
            const b = t.getBoundingClientRect(), text = t.textContent.trim();
            if (!text) return;
            if (b.left < frame.left - 1 || b.right > frame.right + 1 || b.top < frame.top - 1
              || b.bottom > frame.bottom + 1) found.push('cut off: ' + text);
            if (b.height > 0 && b.height < 11) found.push('too small: ' + text);
            for (const [o, other] of boxes) {
              if (b.left + 2 < o.right && o.left + 2 < b.right && b.top + 4 < o.bottom && o.top + 4 < b.bottom)
                found.push('on one another: ' + text + ' / ' + other);
            }
            boxes.push([b, text]);
            const light = shade(getComputedStyle(t).fill);
            const contrast = (Math.max(light, ground) + 0.05) / (Math.min(light, ground) + 0.05);
            if (contrast < 4.5) found.push('faint: ' + text);
          });
        });
        if (document.documentElement.scrollWidth > innerWidth) found.push('the page is wider than the window');
        const answer = document.createElement('pre');
        answer.id = 'inspection';
        answer.textContent = 'FOUND[' + found.join(';') + '] ' + getComputedStyle(document.body).backgroundColor;
        document.body.append(answer);
        </script></body>
        """

    @Test("The console is silent and nothing is asked for", arguments: Browser.Scheme.allCases)
    func silent(scheme: Browser.Scheme) throws {
        let browser = try Browser()
        defer { browser.close() }
        let reports = ReportSet(of: [try Samples.forecast(), try Samples.result(Samples.replay)])
        let visit = try browser.visit(try HTMLPage(reports, gnuplot: Gnuplot()).text(), scheme)
        #expect(visit.console.isEmpty && visit.requests.isEmpty)
        #expect(visit.document.contains("</svg>") && visit.document.contains("Reproduce"))
    }

    @Test("The browser would have noticed")
    func control() throws {
        let browser = try Browser()
        defer { browser.close() }
        let visit = try browser.visit(
            "<!DOCTYPE html><img src=\"http://127.0.0.1:9/x.png\"><script>console.error('a fault')</script>")
        #expect(visit.console.contains { $0.contains("a fault") })
        #expect(visit.requests.contains { $0.contains("http://127.0.0.1:9/x.png") })
    }

    @Test(
        "Every text of every chart is whole, free of others and legible",
        arguments: [(Browser.Scheme.light, false), (.dark, false), (.light, true)])
    func legible(scheme: Browser.Scheme, isNarrow: Bool) throws {
        let browser = try Browser()
        defer { browser.close() }
        let results = [try Samples.forecast(), try Samples.result(Samples.replay)]
        let reports = ReportSet(of: try results + Samples.withCharts.map(Samples.shippedResult))
        var page = try HTMLPage(reports, gnuplot: Gnuplot()).text()
        if isNarrow {
            // The browser's window can't be made as narrow as a phone.
            page = page.replacing("max-width:34rem", with: "max-width:999rem")
                .replacing("main{max-width:72rem", with: "main{max-width:390px")
        }
        let open = page.replacing(/<meta http-equiv[^>]*>/, with: "").replacing(
            "</body>", with: BrowserTests.inspection)
        let visit = try browser.visit(open, scheme)
        let answer = try #require(visit.document.firstMatch(of: /FOUND\[([^\]]*)\] (rgb[^<]*)</))
        #expect(answer.1.isEmpty, "\(answer.1)")
        #expect(answer.2 == (scheme == .dark ? "rgb(21, 24, 28)" : "rgb(255, 255, 255)"))
    }

    @Test("Every kind of page fits the width of the screen, even if it is unfolded", arguments: [390, 1280])
    func fits(width: Int) throws {
        let browser = try Browser()
        defer { browser.close() }
        let script = """
            <script>
            document.querySelectorAll('details').forEach(details => { details.open = true; });
            const parts = [...document.querySelectorAll('html, .verdict, .tiles li, .card, .table')];
            const wide = parts.filter(part => part.scrollWidth > part.clientWidth + 1);
            const thin = [...document.querySelectorAll('.bars .track')].filter(track => track.offsetWidth < 80);
            const names = [...wide, ...thin].map(part => part.parentNode.innerText?.slice(0, 40) ?? 'the page');
            parent.document.title = innerWidth + ':' + names.join();
            </script></body>
            """
        let page = try HTMLPage(ReportSet(of: Samples.allPinned()), gnuplot: nil).text()
            .replacing(/<meta http-equiv[^>]*>/, with: "").replacing("</body>", with: script)
        // Unlike the browser's window, a frame can be as narrow as a phone.
        let frame = "<iframe width=\"\(width)\" srcdoc=\"\(Markup.escaped(page))\"></iframe>"
        let visit = try browser.visit("<!DOCTYPE html><meta charset=\"utf-8\"><title></title>\(frame)")
        let title = try #require(visit.document.firstMatch(of: /<title>([^<]*)</)).1
        #expect(title == "\(width):")
    }

    @Test("A report is printed on at most six pages", arguments: ["overview", "what-if", "failover", "capacity"])
    func printed(name: String) throws {
        let browser = try Browser()
        defer { browser.close() }
        let result = try Samples.shippedResult(Samples.package.appending(path: "reports/\(name).json"))
        let page: String = try HTMLPage(ReportSet(of: [result]), gnuplot: Gnuplot()).text()
        let pages: Int = try browser.printedPages(of: page)
        #expect((1...6).contains(pages))
    }

    /// The pinned results that have a summary. One of them has six designs with long names.
    private func summaries() throws -> [ResultFile] {
        let names: [String] = [
            "overview", "run-events", "run-pod", "capacity", "what-if-designs", "replay", "overview-manifests",
        ]
        return try names.map { try Samples.shippedResult(Samples.answers.appending(path: "\($0).json")) }
    }

    @Test("No text of a report is cut off or overlaps", arguments: [(390, false), (1280, false), (720, true)])
    func layout(width: Int, isPrinted: Bool) throws {
        let browser = try Browser()
        defer { browser.close() }
        for file in try summaries() {
            let page: String = try HTMLPage(ReportSet(of: [file]), gnuplot: nil).text()
            let faults: [String] = try browser.layoutFaults(of: page, width: width, isPrinted: isPrinted)
            #expect(faults.isEmpty, "\(file.name): \(faults.prefix(3))")
        }
        let clash: String =
            "<main><p style='margin:0 0 -1em'>one</p><p "
            + "style='margin:0;white-space:pre'>two\(String(repeating: "o", count: 400))</p></main>"
        #expect(try browser.layoutFaults(of: clash, width: width).count == 2)
    }

    @Test("A summary prints on one sheet")
    func oneSheet() throws {
        let browser = try Browser()
        defer { browser.close() }
        for file in try summaries() + Samples.shipped.map(Samples.shippedResult) {
            let page: String = try HTMLPage(ReportSet(of: [file]), gnuplot: nil).text()
            let first: String = page.replacing("</style>", with: ".question{display:none}</style>")
            #expect(try browser.printedPages(of: first) == 1, "\(file.name)")
        }
    }

    @Test("Telephones show pages with pictures, too")
    func drawnOnTelephones() throws {
        let browser = try Browser()
        defer { browser.close() }
        let page = try SampleStory.page().replacing("max-width:34rem", with: "max-width:999rem")
            .replacing(/<meta http-equiv[^>]*>/, with: "").replacing(
                "</body>",
                with: "<script>document.title = document.querySelector('.server').offsetHeight</script></body>")
        let height = try #require(try browser.visit(page).document.firstMatch(of: /<title>([0-9]+)</))
        #expect(Int(height.1) ?? 0 > 20)
    }
}
