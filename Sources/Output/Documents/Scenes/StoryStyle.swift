/// The style of a story: the picture and its controls beside the list, or above it if there is no room.
enum StoryStyle {
    static let text = """
        [hidden]{display:none!important}
        .story{display:grid;gap:1rem;margin:1.25rem 0 2rem}
        .now{display:grid;grid-template-columns:1fr auto;gap:.25rem 1rem;margin-bottom:.5rem}
        .clock{margin:0;font-size:1.5rem;line-height:1.2;white-space:nowrap;font-weight:650;\
        font-variant-numeric:tabular-nums}
        .summary{margin:0;align-self:start;padding:.15rem .7rem;border-radius:1rem;\
        font-size:.85rem;font-weight:600;color:var(--background);background:var(--third)}
        .summary[data-served=no]{background:var(--alert)}
        .caption{height:4.6em;overflow-y:auto;grid-column:1/-1}
        .caption p{margin:0}
        .fault{color:var(--alert);font-weight:600}
        .controls{display:flex;flex-wrap:wrap;align-items:center;gap:.5rem;margin-top:1rem}
        .controls input{flex:1 0 100%;margin:0;height:1.75rem;accent-color:var(--first)}
        .controls button,.controls select{font:inherit;min-height:2.75rem;padding:.3rem .9rem;border-radius:8px;\
        border:1px solid var(--muted);background:var(--background);color:var(--text);cursor:pointer}
        .controls .play{min-width:5.5rem;font-weight:650;color:var(--background);background:var(--first);\
        border-color:var(--first)}
        .controls select{margin-left:auto}
        .keys{flex-basis:100%;margin:0;font-size:.8rem;color:var(--muted)}
        .chapters{list-style:none;display:flex;flex-wrap:wrap;gap:.4rem;margin:1rem 0 0;padding:0;font-size:.85rem}
        .chapters a{display:block;padding:.3rem .6rem;border-radius:8px;border:1px solid var(--grid);\
        background:var(--background);color:var(--text);text-decoration:none}
        .chapters time{color:var(--muted);font-variant-numeric:tabular-nums}
        .chapters [aria-current]{border-color:var(--first);box-shadow:inset 0 0 0 1px var(--first)}
        .telling{position:relative;min-width:0}
        .moments{list-style:none;margin:0;padding:0;font-size:.9rem;position:relative}
        .moments li{padding:.4rem .6rem;border-left:3px solid var(--grid)}
        .moments li.key{border-left-color:var(--muted)}
        .moments li[aria-current]{border-left-color:var(--first);background:var(--panel)}
        .moments p{margin:0;overflow-wrap:anywhere}
        .moments a{color:var(--muted);text-decoration:none;font-size:.8rem;font-variant-numeric:tabular-nums}
        .moments pre{white-space:pre-wrap;overflow-wrap:anywhere;font-size:.72rem;margin:.25rem 0;padding:.5rem}
        .moments del,.moments ins{text-decoration:none;display:block}
        .moments del{color:var(--muted)}
        .moments del::before{content:"- "}
        .moments ins::before{content:"+ "}
        .moments li:first-child ins::before{content:""}
        :focus-visible{outline:3px solid var(--first);outline-offset:2px}
        @media (hover:none){.keys{display:none}}
        @media (min-width:64rem){
        .story{grid-template-columns:minmax(0,1fr) 23rem}
        .telling{min-height:30rem}
        .moments{position:absolute;inset:0;overflow-y:auto}
        }
        @media (max-width:40rem){
        .summary{font-size:.75rem}
        .caption{height:7.7em}
        }
        @media (prefers-reduced-motion:reduce){.story *{transition:none!important}}
        @media print{.controls,.caption{display:none}.telling{min-height:0}.moments{position:static}}
        """
}
