/// The CSS that `HTMLPage` inlines in every page.
///
/// `Palette` defines the colour variables. A status class, such as `.ok` or `.down` (see `Tone`), sets `--tone`, from
/// which the elements inside take their colour. A trailing backslash only continues a line of the Swift string.
enum Stylesheet {
    static let text = [Palette.variables, document, dashboard, charts, summary, SceneStyle.text, StoryStyle.text]
        .joined(separator: "\n")

    /// A single column, which also suits narrow screens and print. On a phone, a `.stacked` table shows each row
    /// as a short list. Other tables that don't fit scroll separately.
    /// The class `.n` is a numeric cell. `.wide` and `.narrow` are the two drawings of a chart, of which one is shown.
    private static let document = """
        *{box-sizing:border-box}
        body{margin:0;background:var(--background);color:var(--text);font:16px/1.5 system-ui,sans-serif}
        main{max-width:72rem;margin:0 auto;padding:.8rem 1rem 3rem;print-color-adjust:exact}
        h1,h2,li,summary{overflow-wrap:anywhere}
        h1{line-height:1.25;text-wrap:pretty}
        h2{font-size:1.15rem;margin:1.5rem 0 .5rem}
        h3{font-size:.9rem;font-weight:400;color:var(--muted);margin:.8rem 0 0}
        h3.part{font-weight:600;color:var(--text);margin-top:1.4rem}
        .basis{font-size:.9rem;display:grid;grid-template-columns:11rem minmax(0,1fr);gap:0 1rem;margin:.6rem 0}
        :not(.basis)+.basis{margin-top:2rem}
        .basis :is(h2,h3){font-size:.9rem;font-weight:400;color:var(--muted);margin:0}
        .basis p{margin:0}
        @media (max-width:40rem){.basis{display:block}}
        dl{display:flex;flex-wrap:wrap;gap:0 1.2rem;margin:0}
        dl div{max-width:100%}
        dt,dd{display:inline;margin:0}
        dt{color:var(--muted);margin-right:.4rem}
        dd{overflow-wrap:anywhere}
        code{font:.9em/1.4 ui-monospace,monospace}
        pre{white-space:pre-wrap;overflow-wrap:anywhere;background:var(--panel);padding:.75rem 1rem;margin:.5rem 0;\
        border-radius:8px;font-size:.85rem}
        a{color:var(--first)}
        ul{padding-left:1.2rem}
        .table{overflow-x:auto;margin:.75rem 0}
        table{border-collapse:collapse;font-size:.9rem;font-variant-numeric:tabular-nums}
        th,td{text-align:left;font-weight:400;padding:.25rem .75rem .25rem 0;border-bottom:1px solid var(--grid);\
        vertical-align:top}
        thead th{color:var(--muted);font-weight:600;border-bottom-color:var(--muted)}
        .n{text-align:right}
        td.n{white-space:nowrap}
        @media screen and (max-width:40rem){.stacked,.stacked>*{display:block}\
        .stacked :is([scope=col]~th,tr>:empty,thead:has([scope]:first-child:empty)){display:none}\
        .stacked tr{display:flex;flex-wrap:wrap;gap:0 1rem;padding:.35rem 0;border-bottom:1px solid var(--grid)}\
        .stacked tr :is(th,td){border:0;padding:0;text-align:left;white-space:normal;overflow-wrap:anywhere}\
        .stacked th{flex:1 1 100%;font-weight:600}.stacked td+th{flex-basis:calc(100% - 8rem)}\
        .stacked [data-label]::before{content:attr(data-label) ": ";color:var(--muted)}}
        figure{margin:.75rem 0;break-inside:avoid}
        figcaption span{display:block;color:var(--muted);font-size:.9rem}
        figure svg{width:100%;max-width:52rem;height:auto;display:block;margin-top:.5rem}
        .narrow{display:none!important}
        @media screen and (max-width:34rem){.narrow{display:block!important}.wide{display:none!important}}
        svg text{font-family:system-ui,sans-serif}
        .legend{list-style:none;padding:0;margin:.5rem 0 0;display:flex;flex-wrap:wrap;gap:.1rem 1.2rem;font-size:.9rem}
        .legend li::before{content:"";display:inline-block;width:1.1rem;height:.65rem;margin-right:.4rem;\
        background:var(--ink)}
        summary{cursor:pointer;color:var(--first);font-size:.9rem}
        """

    /// The parts of a `Dashboard` (verdict, tiles, cards and folded details), then the overview's topology, events and
    /// fixes. An `.area` is a zone.
    private static let dashboard = """
        .down{--tone:var(--alert)}.warn,.close{--tone:var(--second)}.ok{--tone:var(--third)}
        .unknown,.none{--tone:var(--muted)}.neutral{--tone:var(--first)}
        p{margin:.4rem 0;overflow-wrap:anywhere}
        .muted{color:var(--muted);font-size:.88rem}
        .masthead,nav{display:flex;flex-wrap:wrap;align-items:baseline;gap:0 1rem;margin:0 .2rem .6rem;font-size:.9rem}
        .masthead b{font-size:1.2rem}.masthead .muted{margin-left:auto}
        @media (max-width:40rem){.masthead b+span{order:1;width:100%}}
        .verdict{background:var(--tone);color:var(--background);border-radius:14px;padding:1.1rem 1.4rem}
        .verdict h1{margin:.2rem 0 .4rem;font-size:clamp(1.3rem,1rem + 1.2vw,1.8rem)}
        .verdict p.lead{font-size:clamp(1.05rem,.9rem + .6vw,1.3rem);line-height:1.35}
        .options{list-style:none;margin:0 0 .6rem;padding:0;display:grid;gap:.75rem;\
        grid-template-columns:repeat(auto-fit,minmax(min(100%,17rem),1fr))}
        .options li{background:var(--background);border:1px solid var(--grid);border-radius:10px;padding:.6rem .9rem}
        .options li:first-child{border:2px solid var(--first)}.options small{color:var(--muted)}
        .options b{display:block;margin-bottom:.3rem}.options dl{font-size:.9rem}
        .options li:not(:only-child) dl{display:block}
        .notice{border-left:4px solid var(--tone);padding:.1rem 1rem;margin:1rem 0}
        .tiles,.events,.worker ul{list-style:none;margin:0;padding:0}
        .tiles{display:grid;grid-template-columns:repeat(auto-fit,minmax(9rem,1fr));gap:.75rem;margin:1rem 0}
        .tiles li{background:var(--panel);border-top:4px solid var(--tone);border-radius:10px;padding:.6rem .9rem}
        .tiles b{display:block;color:var(--tone);font-size:clamp(1.2rem,2.4vw,1.8rem);line-height:1.3}
        .tiles span{display:block;line-height:1.35;color:var(--muted);font-size:.85rem}
        .cards{display:flex;flex-wrap:wrap;gap:.75rem;margin:.75rem 0}
        .card{flex:1 1 100%;min-width:0;background:var(--panel);border-radius:14px;padding:1rem 1.2rem;\
        container-type:inline-size}
        .third{flex:1 1 max(30%,17rem)}.half{flex:1 1 max(45%,22rem)}.two-thirds{flex:2 1 max(60%,30rem)}
        .card pre,.card .stage{background:var(--background)}
        .card table{width:100%}
        .fold{border-bottom:1px solid var(--grid);container-type:inline-size}
        .fold[open]{padding-bottom:1rem}
        .fold>summary{padding:.55rem .2rem;color:var(--text);font-size:1rem}
        .fold>summary:hover{background:var(--panel)}
        .fold>summary :is(h2,h3){display:inline;color:inherit;font-size:.95rem;font-weight:600;margin:0 0 0 .3rem}
        .fold+.verdict{margin-top:2rem}
        .result>summary .muted{display:block;margin-left:1.1rem}
        .card h2{margin:0 0 .6rem;font-size:1rem}
        .figure{font-size:2.4rem;line-height:1.1;font-weight:700;color:var(--tone);margin-bottom:.8rem}
        .ticks{display:grid;grid-template-columns:1fr 2fr 2fr 2fr 1fr;text-align:center;color:var(--muted);\
        font-size:.75rem;margin:.3rem 0 .8rem}
        .ticks>*{min-width:0;white-space:nowrap}
        .ticks>:first-child{text-align:left}.ticks>:last-child{display:flex;justify-content:end}
        .card p code{white-space:nowrap}
        .badge{flex:none;background:var(--tone);color:var(--background);border-radius:5px;padding:.05rem .45rem;\
        font-size:.75rem;white-space:nowrap}
        .status{display:flex;align-items:baseline;gap:.1rem .5rem}
        .event .status{flex-wrap:wrap}
        .status code{color:var(--muted);font-size:.8rem}
        .areas,.workers{display:grid;grid-template-columns:repeat(auto-fit,minmax(min(100%,10.5rem),1fr));gap:.5rem}
        .areas>.workers{grid-column:1/-1}
        .area,.worker{border:1px solid var(--muted);border-radius:10px;padding:.2rem .5rem .5rem;min-width:0}
        .area{border-style:dashed}
        .worker{background:var(--background)}
        .area.down,.worker.down,.worker.warn{border:2px solid var(--tone)}
        .area>p,.worker>p{display:flex;flex-wrap:wrap;gap:.1rem .4rem;font-size:.8rem;font-weight:600}
        .worker>p{font-weight:400}:is(.area,.worker)>p .badge{flex:0 1 auto;white-space:normal}
        .worker li{border:2px solid var(--first);border-radius:6px;padding:.1rem .4rem;margin-top:.25rem;\
        font-size:.8rem;overflow-wrap:anywhere}
        .worker .master{background:var(--first);color:var(--background)}
        .events>li{border-top:1px solid var(--grid);padding:.5rem 0}
        .event{display:grid;grid-template-columns:1fr 1fr;gap:0 1.5rem;align-items:center}
        .event>*{min-width:0}
        .bar{display:grid;grid-template-columns:2.6rem 1fr 7.2rem;gap:.5rem;align-items:center;font-size:.85rem;\
        margin:.25rem 0}
        .bar>span:first-child{color:var(--muted)}
        .replay .places{grid-template-columns:repeat(auto-fit,minmax(min(100%,12rem),1fr))}
        .fixes{padding-left:1.4rem;margin:.5rem 0}
        .fixes>li{margin-bottom:.4rem}
        .fixes summary{color:var(--text);font-size:.95rem}
        .fixes>li::marker{font-weight:700}
        .copy{float:right;margin-left:.5rem;font:.8rem system-ui,sans-serif;padding:.3rem .7rem;border-radius:6px;\
        border:1px solid var(--muted);background:var(--background);color:var(--text);cursor:pointer;user-select:none}
        @media screen and (max-width:40rem){.event{display:block}.card,.verdict{padding:.9rem}\
        .verdict p{font-size:.88rem}}
        .answer{display:flex;flex-wrap:wrap;gap:0 2rem;background:var(--panel);border-radius:14px;\
        padding:.4rem 1.2rem;margin:.75rem 0}
        .answer>*{flex:1 1 26rem;min-width:0}.answer table{width:100%}
        .answer:has(th:nth-child(6))>*{flex-basis:100%}
        .answer:has(th:nth-child(6)) :is(td,th){white-space:normal;overflow-wrap:anywhere}
        .answer tr:has(+.muted),.answer tr:has(+.muted)>*{border:0;padding-bottom:0}.answer .muted td{padding-top:0}
        .answer dl{display:grid;grid-template-columns:auto minmax(0,1fr);gap:.35rem .6rem;align-content:start;\
        margin:.9rem 0;font-size:.92rem}
        .answer dt{font-weight:700;color:var(--text)}.answer dd p{margin:0}
        .answer pre{background:var(--background);margin:0 0 .2rem;padding:.4rem .7rem}
        @media screen and (max-width:40rem){.answer{padding:.2rem .9rem}.answer dl{grid-template-columns:minmax(0,1fr)}}
        @media print{html{font-size:12px}body{font-size:1rem}main{padding:0}\
        .replay,.copy,nav,details.fold:not([open],.result),.events details:not([open]){display:none}\
        .half,.third,.two-thirds,.events>li,.fixes>li,.tiles,.bars li,tr{break-inside:avoid}h2{break-after:avoid}\
        .answer,.answer dl{display:block}.answer dt{float:left}.answer dd{display:block;margin:0 0 .35rem 5rem}\
        .table{overflow:visible}td.n{white-space:normal}td,th{overflow-wrap:break-word}}
        """

    /// A summary, which prints on a sheet of its own, and the questions after it.
    private static let summary = """
        .sheet{container-type:inline-size;max-width:60rem;margin:0 auto 2rem}
        .sheet .subject{font-size:1.15rem;font-weight:700;margin:.6rem .2rem}
        .sheet .verdict{margin-bottom:1rem}.sheet table{width:100%}
        .sheet h3{font-weight:600;color:var(--text)}.sheet>ul:not([class]){margin:.2rem 0 .6rem}
        .sheet .plot em,.sheet .plot i{background:var(--background)}
        .question{border-top:1px solid var(--grid);container-type:inline-size}
        .question h3.part{margin-top:0}.question .card .answer{padding:0;margin:0}
        td.long,th.long{overflow-wrap:anywhere}
        main:has(>article>.sheet)>.masthead>b+span{display:none}
        @media print{.sheet{max-width:none;break-after:page;margin:0;line-height:1.35}\
        .sheet .verdict{padding:.6rem 1rem}.sheet:has(tr:nth-child(9)){zoom:.85}\
        .sheet .verdict h1{font-size:1.4rem}.sheet :is(th,td){padding:.12rem .6rem .12rem 0}\
        .sheet .bars{row-gap:.25rem}.sheet .plot{height:15rem}\
        .sheet>ul:has(li:nth-child(5)):not([class]){columns:2;column-gap:2rem}\
        .question:not(:has(.cards,.basis)){display:none}}
        """

    /// Bars have their labels beside them if there is room, and above them otherwise. A segment's text that does
    /// not fit wraps out of sight, so that it is never cut.
    ///
    /// A `.track` is one row of a `BarChart`, in which `<i>` is a bar or dot and `<u>` a vertical line. In a track with
    /// 25 or more marks, the dots are smaller and staggered. `.plot` and `.histogram` style the charts of those
    /// names.
    private static let charts = """
        .track{display:block;position:relative;height:.8rem;border-radius:4px;background:var(--grid)}
        .track i{position:absolute;height:100%;min-width:3px;border-radius:4px;background:var(--tone)}
        .track .endless{width:100%;background:repeating-linear-gradient(120deg,var(--tone) 0 8px,transparent 8px 11px)}
        .bars:has(.segment){row-gap:.25rem}
        .track:has(.segment){height:1.4rem;background:none}
        .track .segment{border-radius:0;background:var(--ink);color:var(--background);\
        font:.75rem/1.4rem system-ui,sans-serif;box-shadow:-1px 0 var(--panel);\
        --pale:color-mix(in srgb,var(--ink) 20%,var(--background))}
        .track .faint{background:var(--pale);color:var(--text)}
        .track .hatched{background:repeating-linear-gradient(120deg,var(--pale) 0 5px,var(--background) 5px 9px);\
        color:var(--text);box-shadow:inset 0 0 0 1px var(--ink)}
        .solid[data-ink=alert]{z-index:1}
        .segment{display:flex;flex-wrap:wrap;overflow:hidden}.segment::before{content:"";width:.3rem;height:100%}
        .segment span{white-space:nowrap}
        .axis{grid-column:2;position:relative;height:1.3rem;border-top:1px solid var(--muted);color:var(--muted)}
        .axis span{position:absolute;border-left:1px solid;padding:.1rem 2px 0;font-size:.7rem;white-space:nowrap}
        .track .range{opacity:.3}
        .track .dot{width:.8rem;margin-left:-.4rem;border-radius:50%;box-shadow:0 0 0 1px var(--background)}
        .track:has(.dot:nth-child(25)) .dot{width:5px;height:5px;margin-left:-2px;box-shadow:none}
        .track:has(.dot:nth-child(25)) .dot:nth-child(odd){bottom:0}
        .track u,.histogram u{position:absolute;top:-4px;bottom:-4px;border-left:2px solid var(--text)}
        .bars{display:grid;grid-template-columns:fit-content(50%) 1fr auto;gap:.55rem .8rem;list-style:none;\
        margin:.6rem 0;padding:0;font-size:.88rem;line-height:1.3}
        .bars li{display:grid;grid-column:1/-1;grid-template-columns:subgrid;align-items:center;row-gap:.25rem}
        .bars b{text-align:right;white-space:nowrap;font-variant-numeric:tabular-nums}
        @container (max-width:36rem){.bars.long{grid-template-columns:1fr}.long .axis{grid-column:1/3}\
        .bars.long li{grid-template-columns:1fr auto;column-gap:.8rem}.bars.long .track{grid-area:2/1/3/3}}
        .lines{padding-top:.4rem}.inset{padding-left:3.4rem}
        .plot small{font-size:1em;padding-right:.3rem;\
        position:absolute;right:100%;width:3.4rem;transform:translateY(-50%);text-align:right;\
        line-height:1.15;background:none}
        .plot{position:relative;height:13rem;font-size:.8rem}
        .plot>*{position:absolute}.plot svg{width:100%;height:100%}
        .plot b{bottom:0;padding:0 .4rem;color:var(--tone);font-weight:600;white-space:nowrap}
        .plot b.unknown{color:var(--text)}
        .plot em{position:relative;z-index:1;font-style:normal;background:var(--panel)}
        .plot polyline{fill:none;stroke:var(--ink);stroke-width:3;vector-effect:non-scaling-stroke}
        .plot polyline:nth-of-type(even){stroke-dasharray:8 4}
        .lines+.legend li::before{height:3px;vertical-align:middle;width:1.25rem}
        .lines+.legend li:nth-child(even)::before{background:repeating-linear-gradient(90deg,var(--ink) 0 8px,\
        transparent 8px 12px)}
        .plot polygon{fill:var(--first);opacity:.13}.plot rect{fill:var(--alert);opacity:.1}
        .plot span{width:100%;color:var(--tone);border-bottom:1px dashed}.plot span.down{border-bottom:2px solid}
        .plot i{position:relative;z-index:1;font-style:normal;padding-right:.2rem;\
        background:color-mix(in srgb,var(--panel) 85%,transparent)}
        @container (min-width:60rem){.bars:has(small){grid-template-columns:fit-content(36%) 1fr auto}}
        .bars small{display:inline-block;font-size:.75rem}
        .histogram{position:relative;display:flex;align-items:end;gap:2px;height:6rem;\
        border-bottom:1px solid var(--muted)}
        .histogram i{flex:1;background:var(--tone);border-radius:3px 3px 0 0}
        """
}
