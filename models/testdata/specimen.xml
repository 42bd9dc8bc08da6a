<net>
<layers>
<layer id="0" type="Parameter"><output><port><dim>1</dim><dim>3</dim><dim>64</dim><dim>64</dim></port></output></layer>
<layer id="1" type="Const"><data element_type="f16" offset="0" size="24"/><output><port><dim>3</dim><dim>1</dim><dim>1</dim><dim>2</dim><dim>2</dim></port></output></layer>
<layer id="2" type="Convert"><output><port><dim>3</dim><dim>1</dim><dim>1</dim><dim>2</dim><dim>2</dim></port></output></layer>
<layer id="3" type="GroupConvolution"><data auto_pad="explicit" dilations="1, 1" strides="2, 2" pads_begin="1, 1" pads_end="0, 0"/><output><port><dim>1</dim><dim>3</dim><dim>32</dim><dim>32</dim></port></output></layer>
<layer id="4" type="AvgPool"><data kernel="32, 32" pads_begin="0, 0" pads_end="0, 0"/><output><port><dim>1</dim><dim>3</dim><dim>1</dim><dim>1</dim></port></output></layer>
<layer id="5" type="Const"><data element_type="f16" offset="24" size="192"/><output><port><dim>32</dim><dim>3</dim><dim>1</dim><dim>1</dim></port></output></layer>
<layer id="6" type="Convert"><output><port><dim>32</dim><dim>3</dim><dim>1</dim><dim>1</dim></port></output></layer>
<layer id="7" type="Convolution"><data auto_pad="explicit" dilations="1, 1" strides="1, 1" pads_begin="0, 0" pads_end="0, 0"/><output><port><dim>1</dim><dim>32</dim><dim>1</dim><dim>1</dim></port></output></layer>
<layer id="8" type="Const"><data element_type="f16" offset="216" size="64"/><output><port><dim>1</dim><dim>32</dim><dim>1</dim><dim>1</dim></port></output></layer>
<layer id="9" type="Convert"><output><port><dim>1</dim><dim>32</dim><dim>1</dim><dim>1</dim></port></output></layer>
<layer id="10" type="Add"><output><port><dim>1</dim><dim>32</dim><dim>1</dim><dim>1</dim></port></output></layer>
<layer id="11" type="Const"><data element_type="f16" offset="280" size="2"/><output><port><dim>1</dim></port></output></layer>
<layer id="12" type="Convert"><output><port><dim>1</dim></port></output></layer>
<layer id="13" type="PReLU"><output><port><dim>1</dim><dim>32</dim><dim>1</dim><dim>1</dim></port></output></layer>
<layer id="14" type="Sigmoid"><output><port><dim>1</dim><dim>32</dim><dim>1</dim><dim>1</dim></port></output></layer>
<layer id="15" type="Multiply"><output><port><dim>1</dim><dim>32</dim><dim>1</dim><dim>1</dim></port></output></layer>
<layer id="16" type="Result"/>
</layers>
<edges>
<edge from-layer="1" to-layer="2" to-port="0"/>
<edge from-layer="0" to-layer="3" to-port="0"/>
<edge from-layer="2" to-layer="3" to-port="1"/>
<edge from-layer="3" to-layer="4" to-port="0"/>
<edge from-layer="5" to-layer="6" to-port="0"/>
<edge from-layer="4" to-layer="7" to-port="0"/>
<edge from-layer="6" to-layer="7" to-port="1"/>
<edge from-layer="8" to-layer="9" to-port="0"/>
<edge from-layer="7" to-layer="10" to-port="0"/>
<edge from-layer="9" to-layer="10" to-port="1"/>
<edge from-layer="11" to-layer="12" to-port="0"/>
<edge from-layer="10" to-layer="13" to-port="0"/>
<edge from-layer="12" to-layer="13" to-port="1"/>
<edge from-layer="10" to-layer="14" to-port="0"/>
<edge from-layer="13" to-layer="15" to-port="0"/>
<edge from-layer="14" to-layer="15" to-port="1"/>
<edge from-layer="15" to-layer="16" to-port="0"/>
</edges>
</net>
